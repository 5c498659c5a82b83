/** The link that `kvraft-lab cluster` prints: `#own-raft&watch=PORT.SECRET`. It names no host, so it cannot send the page to one. */
import { inTab } from '../../storage/browser.ts';
import { showInAddress } from '../../ui/room-address.ts';

export interface Link {
  /** A port of this machine. */
  readonly port: number;
  readonly secret: string;
}

/** The address while the page watches. */
const BARE = '#own-raft&watch';
/** In the tab's storage, so that a reload goes on. The secret is worthless once its `cluster` has ended. */
const KEY = 'watch';

export function linkOf(text: string): Link | undefined {
  const [, port, secret] = /^([1-9]\d{0,4})\.([\w-]{16,128})$/.exec(text) ?? [];
  return secret !== undefined && Number(port) <= 0xffff ? { port: Number(port), secret } : undefined;
}

/** Takes the link out of the address, or else from the tab's storage. */
export function takeLink(hash: string): Link | 'damaged' | 'missing' {
  const given = /&watch=([^&]*)/.exec(hash)?.[1];
  try {
    showInAddress(BARE);
  } catch {
    // Sandboxed frames forbid it.
  }
  // Without storage, a reload needs the link again.
  if (given !== undefined) inTab.write(KEY, given);
  const text = given ?? inTab.read(KEY);
  return text === undefined ? 'missing' : (linkOf(text) ?? 'damaged');
}

/** Forgets a link, unless a newer one has taken its place. */
export function forgetLink({ port, secret }: Link): void {
  if (inTab.read(KEY) === `${port}.${secret}`) inTab.remove(KEY);
}
