/** Turns a file into text. It is in UTF-8, unless a byte order mark says UTF-16, as after `>` in Windows PowerShell. */
import { mistake, type LabError } from './errors.ts';

/** Invalid bytes become `�`. */
export function lossyText(file: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onloadend = (): void => (typeof reader.result === 'string' ? resolve(reader.result) : reject(reader.error));
    reader.readAsText(file, 'utf-8');
  });
}

/** Whether the `text` of a file has lost bytes. A valid file may contain `�`, too. */
export async function isLossy(text: string, file: Blob): Promise<boolean> {
  const check = async (): Promise<string> => new TextDecoder('utf-8', { fatal: true }).decode(await file.arrayBuffer());
  return text.includes('\ufffd') && (await check().catch(() => undefined)) === undefined;
}

export const notText = (): LabError =>
  mistake('file-encoding', 'The file is not UTF-8; save it as UTF-8. If it is an archive, unpack it first.');

/** Throws a `LabError` for invalid bytes. */
export async function validText(file: Blob): Promise<string> {
  const text = await lossyText(file);
  if (await isLossy(text, file)) throw notText();
  return text;
}

export const withLineFeeds = (text: string): string => text.replace(/\r\n?/g, '\n');
