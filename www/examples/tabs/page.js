// Shows this tab's server, and passes the form's commands to its Clerk. Both run in a worker, because browsers slow down
// the timers of a hidden page.

/** @typedef {import('./worker.js').View} View */

const isChinese = (new URLSearchParams(location.search).get('lang') ?? navigator.language).startsWith('zh');
document.documentElement.lang = isChinese ? 'zh-CN' : 'en';
/** @type {Record<string, string>} */
const CHINESE = { leader: '领导者', follower: '跟随者', candidate: '候选人' };
const say = (/** @type {string} */ english, /** @type {string} */ chinese) => (isChinese ? chinese : english);

const form = /** @type {HTMLFormElement} */ (document.querySelector('form'));
const worker = new Worker(new URL('./worker.js', import.meta.url), { type: 'module' });
let isCalling = false;

form.addEventListener('submit', (event) => {
  event.preventDefault();
  if (isCalling) return; // a Clerk makes one call at a time
  isCalling = true;
  const verb = event.submitter?.getAttribute('value') ?? 'append';
  const { key, value } = Object.fromEntries(new FormData(form));
  worker.postMessage({ [verb]: verb === 'get' ? { key } : { key, value } });
  show('result', say('Waiting for a majority of the servers…', '正在等待多数派服务器……'));
});

worker.onerror = (/** @type {ErrorEvent} */ { message }) =>
  show('role', message ?? say('The server cannot start.', '服务器无法启动。'));
worker.onmessage = (/** @type {MessageEvent<{ view?: View, result?: string }>} */ { data: { view, result } }) => {
  if (view !== undefined) showServer(view);
  else if (result === undefined)
    show(
      'role',
      say(
        'Other tabs have all three servers. This tab is a client until you reload it.',
        '三台服务器都在其他标签页里。这个标签页在重新加载之前只是客户端。',
      ),
    );
  else {
    isCalling = false;
    show('result', result);
  }
};

/** @param {View} view */
function showServer({ id, role, term, leader, committed, store, log }) {
  document.title = `S${id} ${say(role, CHINESE[role] ?? '预候选人')}`;
  const alone =
    leader === undefined ? say(' · no leader: that needs two tabs', ' · 没有领导者：至少需要两个标签页') : '';
  show('role', `${document.title} · ${say('term', '任期')} ${term}${alone}`).classList.toggle(
    'leader',
    role === 'leader',
  );
  show('store', store.map(([key, value]) => `${key} = ${value}`).join('\n'));
  const lines = log.map(({ index, term, request, call, session_rule }) => {
    /** @type {Record<string, { key?: string, value?: string }>} */
    const command = request?.command ?? {};
    const other = session_rule === undefined ? 'no-op' : say('session rule', '会话规则');
    const [verb, { key = '', value = '' }] = Object.entries(command)[0] ?? [other, { key: '', value: '' }];
    const number = call ? ` · ${say('request', '请求')} ${call}` : '';
    return `${index <= committed ? '✓' : ' '} ${index} (${say('term', '任期')} ${term})  ${verb} ${key} ${value}${number}`;
  });
  show('log', lines.join('\n'));
}

/**
 * @param {string} id
 * @param {string} text
 */
function show(id, text) {
  const element = /** @type {HTMLElement} */ (document.getElementById(id));
  if (element.textContent !== text) element.textContent = text;
  return element;
}
