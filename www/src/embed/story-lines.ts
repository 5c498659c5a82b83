/**
 * Tells a story from typed logs, before the core is there. Release 0.1.7 played the logs of a block and ignored the text
 * around them, so a block with rows and an exam's question is still not a story. Pure.
 */

/** The verbs that a story without a slide most likely has. The core knows all of them. */
const VERBS = 'put|append|get|delete|cas|crash|restart|pause|timeout|transfer|isolate|partition|cut|heal|work';
const ACTION = new RegExp(String.raw`^\s*(?:(?:at|wait) +\d|(?:[cC]\d+ +|all +)?(?:${VERBS})(?: +[^\s:：]|\s*$))`, 'm');
const SLIDE = /^\s*[>＞]/m;
const ROW = /^\s*(?:\(?(?:[a-z]|[A-Z]\d*|s\d+)[):：]+\s*t?\d|\|)/m;
const QUOTED_ROW = /^\s*>\s*\w+\s*[:：][\d\s]*$/m;
const SENTENCE = /^\s*(?:[A-Z][a-z]* +[a-z]|\p{Script=Han})/mu;
/** A line that a story without an action can have. */
const STILL = /^\s*(?:$|[>＞#＃(]|(?:show|look|label|term|commit|first) |\d+ servers|leader S?\d|[\w.]+[:：])/;

export function isStory(text: string): boolean {
  if (QUOTED_ROW.test(text) && !ACTION.test(text)) return false;
  if (!ROW.test(text)) return ACTION.test(text) || SLIDE.test(text);
  if (ACTION.test(text)) return !SENTENCE.test(text);
  return SLIDE.test(text) && text.split('\n').every((line) => STILL.test(line));
}
