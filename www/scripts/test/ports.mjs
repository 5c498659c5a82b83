import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';

// Above the ports that browsers refuse, and below those that systems give to outgoing connections and for port 0.
const FIRST = 11_000;
const END = 32_768;
const TRIES = 1000;

/**
 * Free ports that the system gives to nobody by itself, so they stay free while their server starts or is down. They are
 * random, so that two test runs on one machine do not collide.
 * @param {number} count
 */
export async function freePorts(count) {
  /** @type {Set<number>} */
  const ports = new Set();
  for (let tried = 0; ports.size < count; tried++) {
    if (tried === TRIES) throw new Error(`Too few ports from ${FIRST} to ${END} are free.`);
    const port = randomInt(FIRST, END);
    if (await isFree(port)) ports.add(port);
  }
  return [...ports];
}

/** @param {number} port */
async function isFree(port) {
  const listener = createServer().listen(port, '127.0.0.1');
  try {
    await once(listener, 'listening');
  } catch {
    return false;
  }
  await once(listener.close(), 'close');
  return true;
}
