import type { sharing as english } from '../en/sharing.ts';

export const sharing: Readonly<Record<keyof typeof english, string>> = {
  'share.note.dropped': '接收者要先把同一个文件拖到页面上。若要让链接直接打开，请把文件放到 Web 服务器上。',
  'share.note.lesson': '链接会打开教程的这一步，其中不包含你的回答。',
  'share.note': '链接包含这条分支：它如何开始，以及其中的每次操作。打开的人会看到每个事件都完全相同的模拟。',
  'share.link': '这次模拟的链接',
  'share.at': '从 {time} 打开',
  'share.too-late': '它会从头打开：链接只能指定前 24 小时内的时刻。',
  'share.copy': '复制链接',
  'share.copied': '已复制：{shown} 个字符。',
  'share.by-hand': '请选中链接并手动复制。',
  'share.tools': '供其他工具使用',
  'share.too-long': '这次模拟太长，链接放不下：链接最多 {most} 个字符。请用文件来分享。',
  'share.file': '文件',
  'share.file-note': '文件包含整个模拟及其所有分支。它是一个可以编辑的场景，kvraft-lab 也能播放。',
  'share.download': '保存为文件',
  'share.open': '打开文件……',
  'share.not-saved': '这次模拟无法保存，因为得到的文件会打不开。',
  'share.trace-note':
    '导出到目前为止的每个事件：一份供 TLA+ 规约使用的轨迹，沿用 etcd-io/raft 轨迹验证的词汇，以及一份带向量时钟、供 ShiViz 使用的日志。',
  'share.etcd': '轨迹（etcd）',
  'share.shiviz': '日志（ShiViz）',
  'share.writing': '正在写出……',
  'share.downloaded': '已保存为 {name}。',
};
