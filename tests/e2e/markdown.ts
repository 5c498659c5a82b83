/** A real parser of Markdown, for the tests of other folders too: only this one has the npm packages. */
export { marked } from 'marked';
