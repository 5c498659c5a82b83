/** Turns a file of the page into one that the core can play. Typed logs and the lab's tests need a module for that. */
import { loadAnswers, loadedAnswers } from './answers.ts';
import type { Course } from './course.ts';
import { testIn } from './test-file.ts';

let course: Course | undefined;

/** Typed logs, and logs with a leader, may lack terms and votes. */
export const mayLackTerms = (file: string): boolean => /"logs"\s*:\s*"|"leader"\s*:\s*true/.test(file);

/** Rejects if the module cannot be fetched. */
export async function fetchCourse(): Promise<Course> {
  return (course ??= await (await import('./course.ts')).loadCourse());
}

/** Fetches the module that a file may need. Without the answers, the core says so when the file is played. */
export function prepareFor(file: string): Promise<unknown> | undefined {
  if (course === undefined && testIn(file) !== undefined) return fetchCourse();
  return loadedAnswers() === undefined && mayLackTerms(file) ? loadAnswers().catch(() => undefined) : undefined;
}

/** The whole scenario of a test's file, and any other file unchanged, after `prepareFor`. */
export function scenarioOf(file: string): string {
  const test = testIn(file);
  if (test === undefined || course === undefined) return file;
  return `${course.play(test).scenario.slice(0, -1)},"title":${JSON.stringify(test.title)}}`;
}

/** A scenario file or a challenge for the core, after `prepareFor`. */
export function playable(file: string): string {
  return mayLackTerms(file) ? (loadedAnswers()?.complete(file) ?? file) : scenarioOf(file);
}

/** The names of the servers in a file's typed logs, after `prepareFor`. Undefined if they are S1, S2 and so on. */
export function typedNames(file: string | undefined): readonly string[] | undefined {
  const { servers = [] } = (file && loadedAnswers()?.read(file)) || {};
  return servers.some(({ name }) => name) ? servers.map(({ name }, row) => name ?? `S${row + 1}`) : undefined;
}
