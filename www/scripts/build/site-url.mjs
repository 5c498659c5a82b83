// Where the project is published. No file names these addresses: the build takes them from its environment, and a build
// without them names none. A workflow gives the repository that it runs in.
//
//   KVRAFT_REPOSITORY   such as https://github.com/OWNER/NAME; the site is then that repository's GitHub Pages
//   KVRAFT_SITE         the site, if it is elsewhere
//   KVRAFT_RELEASE      the newest release, such as v1.2.3, if there is one

/**
 * Each is empty if it is not known.
 * @typedef {object} Addresses
 * @property {string} site ends with a slash
 * @property {string} repository does not end with a slash
 * @property {string} release
 */

/**
 * @param {Record<string, string | undefined>} env
 * @returns {Addresses}
 */
export function addressesOf(env) {
  const repository = addressIn(env, 'KVRAFT_REPOSITORY').replace(/\.git$/, '');
  const site = addressIn(env, 'KVRAFT_SITE') || pagesOf(repository);
  return { site: site && `${site}/`, repository, release: env.KVRAFT_RELEASE ?? '' };
}

/**
 * The value of a variable, without slashes at its end.
 * @param {Record<string, string | undefined>} env
 * @param {string} name
 */
function addressIn(env, name) {
  const value = env[name] ?? '';
  if (value !== '' && !/^https?:\/\/[^/\s"'<>?#][^\s"'<>?#]*$/.test(value)) {
    throw new Error(`${name} is "${value}"; expected an address such as https://example.edu/lab`);
  }
  return value.replace(/\/+$/, '');
}

/**
 * The address that GitHub Pages gives to a repository; empty for a repository on another host.
 * @param {string} repository
 */
function pagesOf(repository) {
  const [, owner, name] = /^https:\/\/github\.com\/([^/]+)\/([^/]+)$/.exec(repository) ?? [];
  if (owner === undefined || name === undefined) return '';
  const host = `${owner.toLowerCase()}.github.io`;
  return name.toLowerCase() === host ? `https://${host}` : `https://${host}/${name}`;
}

export const ADDRESSES = addressesOf(process.env);
export const SITE = ADDRESSES.site;

/**
 * Replaces %SITE%, %REPOSITORY% and %RELEASE%; %PATH% with the site's path on its host; and %PINNED% with the folder of
 * the release, or the site if there is none.
 * @param {string} text
 * @param {Addresses} addresses
 * @returns {string | undefined} undefined if the text needs an address that is not known
 */
export function filled(text, { site, repository, release }) {
  const values = new Map([
    ['%SITE%', site],
    ['%REPOSITORY%', repository],
    ['%RELEASE%', release],
    ['%PATH%', site ? new URL(site).pathname : '/'],
    ['%PINNED%', site && release ? `${site}${release}/` : site],
  ]);
  if ([...values].some(([name, value]) => value === '' && text.includes(name))) return undefined;
  return text.replace(/%[A-Z]+%/g, (name) => values.get(name) ?? name);
}

/**
 * Fills in the addresses, and leaves out each line that needs an unknown one.
 * @param {string} text
 * @param {Addresses} addresses
 */
export function put(text, addresses = ADDRESSES) {
  return text
    .split('\n')
    .flatMap((line) => filled(line, addresses) ?? [])
    .join('\n');
}

/** Fills in the addresses of index.html. @returns {import('vite').Plugin} */
export function siteUrl() {
  return { name: 'site-url', transformIndexHtml: { order: 'pre', handler: (html) => put(html) } };
}
