import type { sharing as english } from '../en/sharing.ts';

export const sharing: Readonly<Record<keyof typeof english, string>> = {
  'share.note': '链接和文件都包含这条分支：它如何开始，以及其中的每次操作。打开的人会看到每个事件都完全相同的模拟。',
  'share.link': '这次模拟的链接',
  'share.at': '从 {time} 打开',
  'share.too-late': '它会从头打开：链接只能指定前 24 小时内的时刻。',
  'share.copy': '复制链接',
  'share.copied': '已复制：{shown} 个字符。',
  'share.by-hand': '请选中链接并手动复制。',
  'share.download': '下载为文件',
  'share.trace-note':
    '供其他工具使用，包含到当前时刻为止的每个事件：一份供 TLA+ 规约使用的轨迹，沿用 etcd-io/raft 轨迹验证的词汇，以及一份带向量时钟、供 ShiViz 使用的日志。',
  'share.etcd': '轨迹（etcd）',
  'share.shiviz': '日志（ShiViz）',
  'share.writing': '正在写出……',
  'share.downloaded': '已保存为 {name}。',
};
