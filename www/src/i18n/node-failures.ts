/** The failures of `core/debugger/src/course/failure.rs` in Chinese. A test of the core compares codes and facts. */
import type { Language } from './language.ts';

const CHINESE: Readonly<Record<string, string>> = {
  'waits': '{server} 在 {seconds} 秒内没有输出。每读一行就应输出一行并刷新缓冲区，不要等待。',
  'no-line': '{server} 的 `step` 没有输出。模块应输出一行并刷新缓冲区；类应返回对象，而不是 Promise。',
  'ended': '{server} 已终止：{reason}',
  'long-line': '{server} 输出的一行超过了 {most} 字节。',
  'no-json': '{server} 输出的一行不是 JSON 对象。自己的调试信息请用 `say` 或 stderr 输出。',
  'out-of-step': '{server} 没有带回 `"line":{line}`。每读一行应恰好输出一行，并带上行号。',
  'unknown': '{server} 输出了未知成员 `{member}`；应为 {known} 之一。',
  'missing': '{server}：`{member}` 缺失或为 null。请检查拼写。',
  'number': '{server}：`{member}` 必须是 {least} 到 {most} 的整数。',
  'string': '{server}：`{member}` 必须是字符串。',
  'list': '{server}：`{member}` 必须是列表。',
  'object': '{server}：`{member}` 必须是对象。',
  'choice': '{server}：`{member}` 必须是 {known} 之一。',
  'unasked': '{server} 输出了 `{member}`，但它的输入里没有 `{input}`。',
  'to-itself': '{server} 给自己发送了消息。请只发给其他服务器。',
  'apply-order': '{server} 在索引 {applied} 之后应用了索引 {index}。每个条目（包括 no-op）都应按顺序恰好应用一次。',
  'apply-differs': '{server} 在索引 {index} 应用了 `{found}`，而此前这里应用的是 `{expected}`。',
  'invented': '{server} 应用了 `{found}`，但没有服务器接受过这条命令。',
  'wrong-snapshot': '{server} 有一个索引为 {index} 的快照，但其中的数据不是服务为该索引生成的。',
  'network-full': '{server} 发送过多：在途消息超过了 {most} 条或 {bytes} 字节。',
  'storage-full': '{server} 保存或应用的内容超过了 {most} 字节。',
  'run-too-long': '这次模拟超过了 {most} 行，或轨迹超过了 {bytes} 字节。请延长定时器，或少发消息。',
  'silent': '没有任何消息得到响应。请设置 `timer`，到期时 `send`，并对每个 `message` 给出 `response`。',
  'no-leader': '应当有一个领导者，但没有任何连通的服务器在 `state` 中显示角色 `leader`。',
  'two-leaders': 'S{one} 和 S{other} 都是任期 {term} 的领导者。',
  'minority-leader': '{server} 没有多数派却成为了领导者。',
  'terms': '网络可靠，但各服务器没有保持在同一个任期。',
  'term-zero': '{server} 在选举之后显示任期 0。第一次选举的任期是 1。',
  'no-agreement': '命令 `{command}` 没有及时被 {count} 台服务器应用。',
  'refused': '{server} 是领导者，却没有为命令给出 `index`。',
  'wrong-index': '一条命令得到了索引 {index}；应为 {expected}。',
  'minority-commit': '索引 {index} 没有多数派却被应用了。',
  'many-rpcs': '服务器发送了 {count} 个请求；最多应为 {most} 个。',
  'many-bytes': '服务器发送了 {count} 字节；最多应为 {most} 字节。每条命令只应向每个跟随者发送一次。',
  'no-snapshot': '{server} 没有保存快照。',
  'unasked-snapshot': '这个测试不使用快照，{server} 却保存了快照。',
  'long-log': '{server} 保存的日志有 {count} 个条目；使用快照时最多应为 {most} 个。',
  'large-snapshot': '只有一个键，{server} 的快照却有 {count} 字节；最多应为 {most} 字节。',
  'no-reply': 'C{client} 能连到多数派，却在 {seconds} 秒内没有得到回复。',
  'minority-reply': 'C{client} 从少数派得到了回复。',
  'wrong-value': 'C{client} 读到了 `{found}`；应为 `{expected}`。',
  'snapshot-back': '{server} 用截至索引 {index} 的快照覆盖了截至索引 {base} 的快照。',
  'stale-tail': '{server} 在任期 {term} 的快照之后保存了任期 {old} 的条目。日志中的任期不会减小。',
  'moved': '{server} 在索引 {index} 应用了 `{command}`，但这条命令被接受时的索引是 {expected}。',
  'no-commit': '领导者接受了新命令，但在没有故障的 {seconds} 秒内，没有服务器应用其中任何一条。',
  'left-behind': '索引 {index} 已被应用，但在没有故障的 {seconds} 秒之后，{server} 仍停在索引 {applied}。',
  'storm': '{server} 向 S{to} 发送了 {count} 次相同的 `{kind}` 请求，每次都是立即重发，却没有任何进展。响应是 `{response}`。',
  'slow': '每次操作平均用时 {count} ms；最多应为 {most} ms。新条目应立即发送，不要等下一次心跳。',
};

interface Failure {
  readonly code: string;
  readonly message: string;
  readonly facts: Readonly<Record<string, string | readonly string[]>>;
}

export function failureText(language: Language, { code, message, facts }: Failure): string {
  const text = language === 'en' || !Object.hasOwn(CHINESE, code) ? undefined : CHINESE[code];
  return text?.replace(/\{(\w+)\}/g, (_, name: string) => String(facts[name] ?? '')) ?? message;
}
