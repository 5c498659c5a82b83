import type { hunt as english } from '../en/hunt.ts';

export const hunt: Readonly<Record<keyof typeof english, string>> = {
  'hunt.start': '猎错',
  'hunt.stop': '停止',
  'hunt.invite': '用 {seconds} 秒寻找一次会让你的 Raft 出错的运行（hunt）。',
  'hunt.running': '正在猎错……',
  'hunt.shrinking': '正在缩减各项发现……',
  'hunt.progress': '已运行 {runs} 次，还剩 {seconds} 秒',
  'hunt.found': '在 {runs} 次运行中有 {kinds} 种发现。',
  'hunt.nothing': '运行了 {runs} 次，没有发现。这不能证明没有问题；再猎错一次会尝试新的种子。',
  'hunt.no-run': '没有一次运行到达终点，因此无法判断。',
  'hunt.stopped': '你停止了猎错。',
  'hunt.findings': '猎错的发现',
  'hunt.times': '{count} 次',
  'hunt.state.found': '未缩减',
  'hunt.state.shrinking': '正在缩减……',
  'hunt.reached': '到达过：',
  'hunt.missed': '从未到达：',
  'hunt.unfinished': '有 {count} 次运行没有结果，第一次的种子是 {seed}。',
  'hunt.old': '这个模块不含猎错。请重新下载探针，再用 `go run kvraft-tap.go -wasm` 构建模块。',
  'hunt.tap': '下载探针（tap）',
};
