/**
 * The oldest browsers that the README promises. The newest features that the page needs are `light-dark()` and
 * popovers; index.html informs readers with older browsers.
 */
export const BROWSERS = /** @type {const} */ ([
  ['chrome', '123'],
  ['edge', '123'],
  ['firefox', '125'],
  ['safari', '17.5'],
]);
