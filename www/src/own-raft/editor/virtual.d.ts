/** Created by scripts/plugins/starter.mjs. */
declare module 'virtual:javascript-starter' {
  export const starter: string;
}
