/** What the element's entry fetches for a figure with typed text, a link or a file that has not started yet. */
export { loadAnswers } from '../engine/answers.ts';
export { fetchReader } from '../simulation/wanted-run.ts';
