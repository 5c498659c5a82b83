/** Gives each test file the same "random" numbers in every run. A new seed would make a test fail only now and then. */
let state = 1;

crypto.getRandomValues = (array) => {
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  bytes.set(bytes.map(() => (state = (state * 48_271) % 0x7fff_ffff) >> 8));
  return array;
};
