/** Reads the sections of a WebAssembly module without compiling it. The compiler reports what is malformed. */
type Bytes = Uint8Array<ArrayBuffer>;

const [CUSTOM, MEMORY, EXPORTS] = [0, 5, 7];
const PAGE = 65_536;

/** The number at a place, in LEB128, and the place after it. */
function numberAt(bytes: Bytes, start: number): [value: number, end: number] {
  let [value, at] = [0, start];
  for (let more = true; more && at < start + 5; at++) {
    const byte = bytes[at] ?? 0;
    value += (byte & 127) * 128 ** (at - start);
    more = byte > 127;
  }
  return [value, at];
}

/** A number in LEB128, padded to five bytes. */
const encoded = (value: number): number[] => [0, 7, 14, 21, 28].map((shift) => ((value >>> shift) & 127) | (shift < 28 ? 128 : 0));

function* sections(bytes: Bytes, id: number): Generator<{ start: number; content: number; end: number }> {
  for (let start = 8; start < bytes.length; ) {
    const [length, content] = numberAt(bytes, start + 1);
    if (length === 0) return;
    if (bytes[start] === id) yield { start, content, end: content + length };
    start = content + length;
  }
}

/** The text of a custom section. */
export function customSection(bytes: Bytes, name: string): string | undefined {
  const text = (from: number, to: number): string => new TextDecoder().decode(bytes.subarray(from, to));
  for (const { content, end } of sections(bytes, CUSTOM)) {
    const [length, at] = numberAt(bytes, content);
    if (length === name.length && text(at, at + length) === name) return text(at + length, end);
  }
  return undefined;
}

/** Whether the module has an export of this name. */
export function exportsName(bytes: Bytes, name: string): boolean {
  const [section] = sections(bytes, EXPORTS);
  if (section === undefined) return false;
  for (let [, next] = numberAt(bytes, section.content); next < Math.min(section.end, bytes.length); ) {
    const [length, at] = numberAt(bytes, next);
    if (length === name.length && String.fromCharCode(...bytes.subarray(at, at + length)) === name) return true;
    [, next] = numberAt(bytes, at + length + 1);
  }
  return false;
}

/** The module with a maximum for its memory. A browser has no other way to limit a memory that a module defines. */
export function withMemoryLimit(bytes: Bytes, limit: number): Bytes {
  const [section] = sections(bytes, MEMORY);
  if (section === undefined) return bytes;
  const [count, flagsAt] = numberAt(bytes, section.content);
  const [flags, minimumAt] = numberAt(bytes, flagsAt);
  if (count !== 1 || flags > 1) throw new WebAssembly.CompileError('it must have one memory of 32 bits that is not shared');
  const [minimum, maximumAt] = numberAt(bytes, minimumAt);
  const maximum = Math.min(limit / PAGE, flags === 1 ? numberAt(bytes, maximumAt)[0] : Infinity);
  const content = [1, 1, ...encoded(minimum), ...encoded(maximum)];
  const [before, own, after] = [bytes.subarray(0, section.start), [MEMORY, content.length, ...content], bytes.subarray(section.end)];
  const limited = new Uint8Array(before.length + own.length + after.length);
  limited.set(before);
  limited.set(own, before.length);
  limited.set(after, before.length + own.length);
  return limited;
}
