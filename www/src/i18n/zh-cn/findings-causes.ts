/** What a report says, by code. The English texts are in core/src/own_raft/evidence/judges/explain. */
export const reportFindings: Readonly<Record<string, string>> = {
  'report-broken-promise': '保证被打破',
  'report-stall': '运行无法继续',
  'report-wrong-step': '错误的一步',
  'report-note': '提示',
  'report-separate': '这是另一个问题：测试失败另有原因。',
  'told-proof': '轨迹第 {line} 行：{what}。',
  'why-named': '轨迹为这一步标出了这一行。',
};
