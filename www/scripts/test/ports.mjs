import { once } from 'node:events';
import { createServer } from 'node:net';

/**
 * Free ports, so that two test runs on one machine do not collide.
 * @param {number} count
 */
export async function freePorts(count) {
  const listeners = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(listeners.map((listener) => once(listener, 'listening')));
  const ports = listeners.map((listener) => /** @type {import('node:net').AddressInfo} */ (listener.address()).port);
  await Promise.all(listeners.map((listener) => once(listener.close(), 'close')));
  return ports;
}
