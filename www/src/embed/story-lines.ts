/** Tells a story from typed logs, before the core is there. Pure. */

/** The verbs that a story without a slide most likely has. The core knows all of them. */
const VERBS = 'put|append|get|delete|cas|crash|restart|pause|timeout|transfer|isolate|partition|cut|heal|work';
const LINE = new RegExp(
  String.raw`^\s*(?:[>＞]|(?:at|wait) +\d|(?:[cC]\d+ +|all +)?(?:${VERBS})(?: +[^\s:：]|\s*$))`,
  'm',
);
/** Logs in a quotation. */
const QUOTED_ROW = /^\s*>\s*\w+\s*[:：][\d\s]*$/gm;

export const isStory = (text: string): boolean => LINE.test(text.replace(QUOTED_ROW, ''));
