import { teller } from './teller.ts';
import { errors } from './zh-cn/errors.ts';

/** What the core says of a live run, in Chinese: `WORDS` and `SCENARIO_WORDS` of `live`. */
export const LIVE_WORDS: Readonly<Record<string, string>> = {
  'live-timers': '不能对你的代码执行 `{verb}`，因为定时器由它自己掌握。把领导者隔离，定时器就会自己到期。',
  'live-members': '不能对你的代码执行 `{verb}`，因为实验的 Raft 没有相应的函数。',
  'live-disks': '不能对你的代码执行 `{verb}`，因为它的磁盘总是正常，而且不花时间。',
  'live-clocks': '不能对你的代码执行 `{verb}`，因为它的所有服务器共用一个时钟。',
  'live-steps': '你的代码只能在两步之间崩溃。请去掉 `after`。',
  'live-network': '这个网络只有 `delay MIN MAX`、`loss` 和切断链路。对单条消息可以用 `hold` 和 `copy`。',
  'live-client-links': '不能单独改变客户端的链路。请对它的消息使用 `drop` 或 `hold`。',
  'live-clerks': '不能对你的代码执行 `{verb}`，因为客户端只发出你给它的请求，何时重试由它的 Clerk 决定。',
  'live-operation': '实验只有 `put KEY VALUE`、`append KEY VALUE` 和 `get KEY`。',
  'live-first': '询问哪台服务器由 Clerk 决定。请去掉 `@`。',
  'live-compact': '你的服务自己决定何时生成快照。',
  'live-auto': '请用 `compact SERVER` 自己生成每个快照。',

  'live-no-server': '没有服务器 {server}；服务器为 S0 到 {last}。',
  'live-no-client': '没有客户端 {client}；客户端为 C0 到 {last}。',
  'live-same-server': '{server} 出现了两次；应为不同的服务器。',
  'live-no-leader': '目前没有领导者。',
  'live-no-message': '{message} 不在途中。',
  'live-no-such-message': '在 {ms} ms 内，这两者之间没有这种消息在途中。',
  'live-bad-delay': '延迟应在 1 到 {most} ms 之间，较短的写在前面。',
  'live-bad-loss': '丢包率最多为 100%。',
  'live-long-text': '键或值最多 {most} 字节。',
  'live-many-actions': '一次实时运行最多有 {most} 个操作。',
  'live-ended': '这次运行已经结束。请回到更早的时刻，或重新开始。',

  'live-down': '{server} 已宕机。',
  'live-up': '{server} 正在运行；只有崩溃的服务器才能重启。',
  'live-paused': '{server} 已被冻结。',
  'live-receiver-paused': '{message} 的接收方已被冻结。',
  'live-not-paused': '{server} 没有被冻结。',
  'live-nothing-new': '{server} 在上一个快照之后没有应用任何条目。',
  'live-not-leader': '{server} 不是领导者，不接受命令。',
  'live-held': '{message} 已经被拦住。',
  'live-not-held': '{message} 没有被拦住。',
  'live-no-copy': '只能复制一台服务器发给另一台的请求。',
  'live-busy': '{client} 还在等待上一个请求。请让另一个客户端来发。',
  'live-refused': '集群拒绝了这个操作：{reason}。',

  'live-no-take-over': '这个程序不能从 {test} 的运行继续。',
  'live-bad-answer': '这个程序的响应不是实时集群的响应。请用最新的 tap 重新构建。',
  'live-bad-trace': '无法读取程序的轨迹：{reason}',
  'live-bad-servers': '实时运行有 1 到 {most} 台服务器。',
  'live-bad-seed': '种子最大为 {most}。',
  'live-no-scenario': '没有场景 `{found}`；应为以下之一：{known}。',
  'live-no-file': '这既不是实时运行的文件，也不是它的链接。',
  'live-long-file': '实时运行的文件最多 {most} 字节。',
  'live-no-json': '实时运行的文件从第 {line} 行第 {column} 列起不是 JSON。',
  'live-bad-member': '实时运行中的 `{place}` 缺失或有误。',
  'live-out-of-order': '实时运行中的 `{place}` 早于上一个操作（{before} ms）。请按时间排列操作。',
  'live-unknown-field': '实时运行中的未知字段 `{place}` 已被忽略；应为以下之一：{known}。',
  'live-bad-action': '实时运行中的 `{place}` 不是操作：{reason}',
  'live-other-version': '这次实时运行的格式是 {found}，而本程序只能读取 {version}。请使用更新的版本。',

  'staged-settle': '你的服务器选出领导者（leader），并且都应用了第一条命令。',
  'staged-heal': '网络恢复。现在所有服务器必须应用相同的命令。',

  'staged-7-title': '图 7：修复日志',
  'staged-7': '七台服务器的日志有的缺少条目，有的多出条目。新领导者必须让它们都与自己的相同。',
  'staged-7-f': '领导者 {f} 被隔离，又接受了三条别人收不到的命令。它就是图中的跟随者 (f)。',
  'staged-7-e': '其余六台选出领导者并提交一条命令。随后这位领导者带着自己的两条命令被隔离：跟随者 (e)。',
  'staged-7-b': '{b} 也被隔离，它只是缺少条目：跟随者 (b)。最后四台选出领导者并提交一条命令。',
  'staged-7-a':
    '领导者 {c} 把下一条命令复制给 {d} 和 {g}，却没有给 {a}：跟随者 (a)。再下一条只有它自己有：跟随者 (c)。',
  'staged-7-d': '{a}、{b}、{d} 和 {g} 从日志最长的两台中选出一台。它带着自己的两条命令被隔离：跟随者 (d)。',
  'staged-7-vote': '{a}、{b}、{e} 和 {g} 投票。只有 {g} 能当选，因为四台之中它的日志最新（§5.4.1）。',
  'staged-7-repair':
    '{g} 成为领导者，各日志的差异与图 7 一样。它必须补齐 {a} 和 {b} 的日志，并替换 {e} 多出的条目（§5.3）。',
  'staged-7-heal': '{c}、{d} 和 {f} 回来了。它们多出的条目从未提交，必须删除。',
  'staged-7-kept': '你的代码做到了论文所说的：七台服务器都应用了领导者的日志，多出的条目一个也没有应用。',

  'staged-8-title': '图 8：已在多数派上，却未提交',
  'staged-8': '较早任期的一个条目到达了五台中的三台。不能靠数副本来提交它。',
  'staged-8-a': '(a) 领导者 {a} 接受 `put y=1`，只把它复制给 {b}。',
  'staged-8-b': '(b) 这两台都被隔离。{c}、{d} 和 {e} 选举领导者。',
  'staged-8-rival': '{e} 成为领导者，并接受 `put y=2`。它还没来得及复制就被隔离了。',
  'staged-8-vote': '(c) 其余四台投票。只有 {a} 或 {b} 能当选，因为它们的日志更长。',
  'staged-8-c': '{a} 成为领导者，把 `put y=1` 复制给 {c}。五台中将有三台存有它，但它属于较早的任期。',
  'staged-8-d': '(d) {c}、{d} 和 {e} 投票。{e} 当选，因为它最后一个条目的任期更晚。',
  'staged-8-e': '(e) 你的领导者把自己任期的一个条目一并复制了过去。所以 {c}、{d} 和 {e} 投票时，{e} 无法当选。',
  'staged-8-d-commit': '{e} 替换 `put y=1`。只有从未有人提交过它，这样做才是安全的。',
  'staged-8-e-commit': '{c} 成为领导者，并替换 `put y=2`。',
  'staged-8-d-kept':
    '你的代码做到了论文所说的：`put y=1` 曾在多数派上，但没有服务器应用它，所以它可以被替换（§5.4.2）。',
  'staged-8-e-kept':
    '你的代码做到了论文在情形 (e) 中所说的：领导者自己任期的条目保护了 `put y=1`。情形 (d) 没有出现，因为你的领导者把两者一起发出。',

  'staged-split-title': '选票被瓜分',
  'staged-split': '四台服务器中有两台在同一任期成为候选人，各得两票。谁也不能成为领导者，之后的选举必须成功。',
  'staged-split-wait': '所有投票请求都被拦住，直到两台服务器在同一任期成为候选人。',
  'staged-split-vote': '{a} 的请求先到达 {c}，{b} 的请求先到达 {d}。每台服务器只有一票。',
  'staged-split-again': '二比二：这个任期没有领导者。下一次选举要靠随机的选举超时来分出胜负（§5.2）。',
  'staged-split-kept':
    '你的代码做到了论文所说的：每台服务器只投了一票，没有人凭四票中的两票当选，之后的任期有了领导者。',

  'staged-lost-title': '丢失的回复',
  'staged-lost': '请求已经执行，发送方却不知道，于是重试。它只能生效一次。',
  'staged-lost-send': '领导者 {a} 接受 `put y=1`。它发给 {b} 的 AppendEntries 有一份副本被拦住。',
  'staged-lost-drop': '{b} 存下了这个条目，但所有响应都丢失了。{a} 无从得知，所以不能提交。',
  'staged-lost-retry': '{a} 重试，响应又能到达了。{b} 不能再次追加这个条目。',
  'staged-lost-more': '所有服务器又应用了一条命令。',
  'staged-lost-late': '现在被拦住的 AppendEntries 到达 {b}。它不能删除在其后到来的条目（图 2，规则 3）。',
  'staged-lost-kept':
    '你的代码做到了论文所说的：`put y=1` 在收到响应之后才提交，并且只应用了一次。迟到的请求没有删除任何条目。',
  'staged-lost-put': '客户端把 `a` 写入 `x`。',
  'staged-lost-append': '客户端追加 `b`。',
  'staged-lost-reply': '领导者已经应用了这个请求，但回复丢失了。Clerk 必须重试，服务必须认出重复的请求（§8）。',
  'staged-lost-get': '请求已返回。客户端读取 `x`，结果必须是 `ab`。',
  'staged-lost-call-kept': '你的代码做到了论文所说的：Clerk 重试了，而 `b` 只追加了一次。',

  'staged-late-title': '迟到的快照',
  'staged-late': '快照到达时，跟随者已经超过了它。它不能让这台跟随者倒退。',
  'staged-late-cut': '{c} 被隔离。另外两台应用更多命令，并用快照取代日志。',
  'staged-late-send': '{c} 回来了，需要这个快照。这个 InstallSnapshot 有一份副本被拦住。',
  'staged-late-more': '{c} 已安装快照。所有服务器又应用了一条命令。',
  'staged-late-arrives': '现在被拦住的快照到达 {c}，而它已应用的内容比快照里的多（图 13，规则 6）。',
  'staged-late-kept': '你的代码做到了论文所说的：迟到的快照没有让 {c} 倒退，也没有让它与其他服务器不一致。',

  'staged-found': '你的代码在这个场景中出了错。详情见下面的发现。',
  'staged-wrong-winner':
    '一台服务器靠日志比它更新的服务器的选票当选了（§5.4.1）。请检查你的 RequestVote 如何比较日志。',
  'staged-unheard': '还没有任何响应告诉 {a} 已有副本，它就应用了 `put y=1`。只有收到响应才能提高 `matchIndex`。',
  'staged-twice': '`put y=1` 只被接受一次，却被应用了两次。跟随者只能追加自己没有的条目（图 2，规则 4）。',
  'staged-owes-leader': '在没有故障的 {seconds} s 内没有选出领导者。请检查你如何选择选举超时（§5.2）。',
  'staged-owes-apply':
    '在没有故障的 {seconds} s 内，并非所有服务器都应用了新命令。请检查领导者如何重试，以及如何回退 `nextIndex`。',
  'staged-owes-return':
    '回复丢失后，请求在 {seconds} s 内没有返回。请检查你的 Clerk 如何重试，以及服务如何回复重复的请求。',

  'staged-no-leader': '没能达到那个局面：能互相通信的服务器在 {seconds} s 内没有选出领导者。',
  'staged-no-apply': '没能达到那个局面：能互相通信的服务器在 {seconds} s 内没有都应用一条命令。',
  'staged-no-start': '没能达到那个局面：领导者没有接受命令。',
  'staged-no-copy': '没能达到那个局面：领导者在 {seconds} s 内没有把条目复制给跟随者。',
  'staged-deposed': '没能达到那个局面：中途发生了一次选举。请换一个种子。',
  'staged-no-split': '没能达到那个局面：在 {seconds} s 内，从未有两位候选人在同一任期向其他所有服务器请求投票。',
  'staged-no-tie': '没能达到那个局面：选票不是二比二。',
  'staged-no-snapshot': '没能达到那个局面：{c} 不是靠 InstallSnapshot 赶上的。这个场景需要快照。',
  'staged-no-reply': '没能达到那个局面：客户端在 {seconds} s 内没有得到领导者的回复。',
  'staged-untold': '没能达到那个局面：轨迹中看不到场景要检查的结果。',
  'staged-ended': '没能达到那个局面：这次运行达到了上限。',
  'staged-taken-over': '没能达到那个局面：你接手了这次运行。',
};

/** A caption, an outcome or an error of a live run. */
export const tellLive = teller({ ...errors, sentences: { ...errors.sentences, ...LIVE_WORDS } });
