/** Modules created by scripts/build/embed.mjs. */
declare module 'virtual:kvraft-wasm' {
  /** The core, compressed with gzip and encoded as base64. */
  export const wasm: string;
  /** The same of the module with the answers. */
  export const answers: string;
}
declare module 'virtual:kvraft-scenarios' {
  /** The files in the scenarios' folder. */
  export const scenarios: Readonly<Record<string, string>>;
}
declare module 'virtual:kvraft-lessons-*' {
  /** The lessons of one language, by name. */
  export const lessons: Readonly<Record<string, string>>;
}
declare module 'virtual:kvraft-challenges' {
  /** The files of the challenges, by name. */
  export const challenges: Readonly<Record<string, string>>;
}
