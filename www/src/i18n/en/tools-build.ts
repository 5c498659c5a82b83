/** The bar that shows while the page waits for the tools: for their download, or for `npm start` to build them. */
export const toolsBuild = {
  loading: 'Loading the tools for this…',
  building: 'The tools for this are still being built. The page continues by itself when they are ready.',
  failed: 'The tools for this could not be built. See the error in the terminal that runs npm start.',
  close: 'Close',
} as const;

export type ToolsBuildTexts = Readonly<Record<keyof typeof toolsBuild, string>>;
