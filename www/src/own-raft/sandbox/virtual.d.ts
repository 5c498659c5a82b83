/** Created by scripts/plugins/sandbox.mjs. */
declare module 'virtual:sandbox-script' {
  /** `inside/main.ts` with all that it imports, as one classic script. */
  export const script: string;
}
