import { NODE_FAILURES } from './node-failures.ts';

/** The failures of `core/sim/src/course` in Chinese, also those that the debugger does not list. */
export const COURSE_FAILURES: Readonly<Record<string, string>> = {
  ...NODE_FAILURES,
  'few-commits': '大部分时间都有多数派连通，却只有 {count} 条命令被应用。',
  busy: '测试在 {most} 个事件之后被停止。服务器发送的消息太多。',
  leaderless: '应当有一个领导者，但连通的服务器中没有领导者。',
  'not-linearizable': '历史不是线性一致的：`{key}` 上的调用无论怎样排序，都无法解释给 C{client} 的回复。',
  'large-log': '{server} 保存的日志有 {count} 字节；使用快照时最多应为 {most} 字节。',
};
