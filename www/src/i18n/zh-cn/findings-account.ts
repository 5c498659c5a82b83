/** Why a test has failed, by code. The English texts are in core/src/own_raft/evidence/judges/account. */
export const accountFindings: Readonly<Record<string, string>> = {
  'account-untold': '测试失败了，但这个文件看不出原因。',
};
