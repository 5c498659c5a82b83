import type { until as english } from '../en/until.ts';

export const until: Readonly<Record<keyof typeof english, string>> = {
  'until.so': '{time} 时已经如此：{that}。',
  'until.runs': '时间前进，直到：{that}。',
  'until.there': '{time}：{that}。',
  'console.kept': '上一次模拟已保留：在这次模拟的开头撤销（Ctrl Z）即可回到它。',
  'console.compacts': 'compact auto：服务器从现在起定期做快照，以节省内存。回到过去可以查看更早的条目和调用。',
  'full.title': '模拟到此为止：已达到 {max} MiB 的内存上限。',
  'full.more': '你仍然可以回到过去、在那里操作，或用“分享”保存这次模拟。',
  'console.before': '回到上一次模拟，{time}。',
};
