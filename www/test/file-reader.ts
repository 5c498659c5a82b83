/** Node has no `FileReader`. This one reads only UTF-8; tests/e2e/encodings.spec.ts has the other files. */
class Utf8Reader {
  result: string | null = null;
  onloadend = (): void => {};

  readAsText(file: Blob): void {
    void file.text().then((text) => {
      this.result = text;
      this.onloadend();
    });
  }
}

if (!('FileReader' in globalThis)) Object.assign(globalThis, { FileReader: Utf8Reader });
