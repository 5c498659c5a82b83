/** The address of the published page: from scripts/build/site-url.mjs, inserted by the build. Empty if there is none. */
declare const KVRAFT_SITE: string;

/** Host names of the reader's own machine; a local file has an empty one. */
const OWN_MACHINE = /^(|localhost|.*\.localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;

/** Whether only the reader's own machine can open this address. */
export function isLocal(page: string): boolean {
  return OWN_MACHINE.test(new URL(page).hostname);
}

/** The address of a page for other machines: a local one is replaced by the published one, if there is one. */
export function publicPage(page: string): string {
  return isLocal(page) && KVRAFT_SITE !== '' ? KVRAFT_SITE : page;
}

/**
 * The page for the link "open in KVRaft Lab": the one above the folder `embed`, so that a hosted copy or a release
 * links to itself. If the script was copied or inlined, the published page; without one it is empty, for no link.
 */
export function hostedPage(script: string | undefined): string {
  if (script === undefined || !/^(https?|file):/.test(script)) return KVRAFT_SITE;
  const folder = new URL('.', script);
  return folder.pathname.endsWith('/embed/') ? new URL('..', folder).href : KVRAFT_SITE;
}
