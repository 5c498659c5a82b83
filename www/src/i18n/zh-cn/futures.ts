import type { futures as english } from '../en/futures.ts';

export const futures: Readonly<Record<keyof typeof english, string>> = {
  'futures.note': '在过去进行操作，会开启一条新的分支；原来的模拟仍然保留。',
  'futures.name': '分支 {number}',
  'futures.rename': '{name} 的名称',
  'futures.first': '从头开始，已看到 {end}',
  'futures.left': '在 {start} 从{origin}分出，已看到 {end}',
  'futures.go': '前往',
  'futures.here': '当前',
  'futures.compare': '两条分支从何处开始不同',
  'futures.choose': '比较{name}',
  'futures.choose-two': '用 ≠ 选出两条，看它们从何处开始不同。',
  'futures.comparing': '正在比较两条分支…',
  'futures.same': '就目前看到的部分，两者完全相同。',
  'futures.differ': '第一个不同之处是事件 {event}：',
  'futures.not-so-far': '还没有看到这里',
  'futures.go-there': '前往该处',
};
