/** Why a source file cannot join a run, or a run cannot be saved alone. The English texts are in core/debugger/src/run/program. */
export const sourceFindings: Readonly<Record<string, string>> = {
  'source-no-places': '没有使用 `{name}`：轨迹没有提到任何源码行。',
  'source-not-named': '没有使用 `{name}`：轨迹只提到 {files} 中的源码行。',
  'source-other-trace': '没有使用 `{name}`：它包含的是另一条轨迹的源码。',
  'source-ambiguous': '没有使用 `{name}`：轨迹提到了多个同名文件：{files}。',
  'source-too-large': '没有使用 `{name}`：源文件最多 4 MiB、100,000 行。',
  'source-no-text': '没有使用 `{name}`：它不是文本。',
  'source-too-short': '`{name}` 不是运行时的版本：轨迹提到第 {line} 行，而这个文件没有这么长。',
  'source-differs': '`{name}` 不是运行时的版本：它的第 {line} 行与轨迹中的不同。',
  'source-send-log': '这次运行读自日志，而不是轨迹；请直接发送日志。',
  'source-send-whole': '这份轨迹的行太长，无法完整保留；请直接发送轨迹。',
};
