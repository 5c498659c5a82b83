import type { historyFile as english } from '../en/history-file.ts';

export const historyFile: Record<keyof typeof english, string> = {
  'file.checking': '正在检查历史……',
  'file.budget': '已用掉 {percent}% 的预算。',
  'file.stop': '停止',
  'file.back': '返回',
  'file.size': '{clients} 个客户端的 {calls} 次调用',
  'file.every-key': '这里假定每个键起初为空。',
  'file.missing-key': '不存在的键读作 ""。',
  'file.course': '这里按课程的模型判断：回复为 ErrMaybe 的 Put 若版本相符，则在返回之前生效。',
  'file.minimal': '无论其他调用如何，对 {key} 的这 {count} 次调用都无法排序',
  'file.among': '对 {key} 的这 {count} 次调用中存在矛盾；搜索在找到最少的一组之前就停止了',
  'file.call': '{client}，第 {line} 行：{command} → {result}',
  'file.no-reply': '没有回复',
  'file.times': '{call} 至 {returned}',
  'file.since': '自 {call}',
  'file.range': '第 {from} 至 {to} 次，共 {count} 次',
  'file.earlier': '更早的调用',
  'file.later': '更晚的调用',
  'file.more': '另有 {count} 次',
  'file.absent': '这个 URL 不含历史。',
  'file.absent.why': '历史只留在打开它的浏览器中，而此浏览器里没有它。请把它的文件拖到这里，或向发送者索取文件。',
};
