/** Finds the name that a query consists of, or whose meaning it asks for. Pure. */

const ASKS_BEFORE =
  /^(?:wh(?:at|o)(?:['’]?s| is| are| does| do)|define|explain|(?:definition|meaning) of) |^(?:请问|请解释|解释一下|解释)?(?:什么是|什么叫做?|啥是|啥叫|何为|何谓)|^请?解释(?:一下)?/;
const ASKS_AFTER =
  / (?:means?|meaning|definition)$|(?:到底)?(?:[是指]的?是?(?:什么|啥)(?:意思)?|什么意思|的(?:定义|含义|意思))[呢啊呀]?$/;
const IN_RAFT = / (?:in|of) raft\b|\braft(?:['’]s | ?(?:协议|算法)?[中里]?面?的?)(?=.)/;

/** Ignores case, spaces and punctuation. The bracket of `Start()` counts, because “start” is also a plain word. */
export const nameKey = (name: string): string => name.toLowerCase().replace(/[^\p{L}\p{N}(]/gu, '');

/** The keys that a query may mean, the most likely first: `term` for “What is a term in Raft?” and for “terms”. */
export function askedKeys(typed: string): readonly string[] {
  const query = typed
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s?.!。,]+/g, ' ')
    .trim()
    .replace(IN_RAFT, '')
    .trim();
  const asked = query.replace(ASKS_BEFORE, '').replace(ASKS_AFTER, '');
  const key = nameKey(asked.replace(/^\s*(?:an?|the) |^\s*一[个条]/, ''));
  const singulars = [/s$/, /es$/].map((ending) => key.replace(ending, ''));
  return [key, key.replace(/ies$/, 'y'), ...singulars, ...(asked === query ? [] : [`${key}(`])];
}
