/** A dropped file whose name ends in `.wasm`, `.js` or `.mjs`. */
export interface Program {
  readonly name: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** The source of a script, with line feeds. Empty for a `.wasm` file. */
  readonly text: string;
}
