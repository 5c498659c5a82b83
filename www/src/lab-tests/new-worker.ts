/** In the element, scripts/build/embed.mjs replaces this module: a script from another origin cannot be a worker. */
export function newWorker(): Worker {
  return new Worker(new URL('./course.worker.ts', import.meta.url), { type: 'module' });
}
