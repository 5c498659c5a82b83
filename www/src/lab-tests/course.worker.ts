/** A Web Worker that runs one of the lab's tests for each message. */
import { compileCourseWith, loadCourse } from '../engine/course.ts';
import type { Order, Report } from './table-run.ts';

const scope = globalThis as unknown as {
  onmessage: ((event: MessageEvent<Order>) => void) | null;
  postMessage(report: Report): void;
};

scope.onmessage = ({ data: { module, choice } }): void => {
  compileCourseWith(() => Promise.resolve(module));
  loadCourse()
    .then((course) => scope.postMessage({ results: course.run(choice) }))
    .catch((error: unknown) => scope.postMessage({ error: error instanceof Error ? error.message : String(error) }));
};
