/**
 * The findings of the tap in Chinese. A trace has them only as English sentences, so they are recognised by their
 * formats in `core/cli/tap/probe`. `{1}` is the first value of a format.
 */
export const GO_FINDINGS: Readonly<Record<string, string>> = {
  'After the faults, %d requests were sent in %.1f s, and they have not brought the progress that is owed.':
    '故障结束后，{2} s 内发出了 {1} 个请求，却没有带来应有的进展。',
  'No server has become leader in 30 s without faults.': '在没有故障的 30 s 里，没有服务器成为领导者。',
  'No server has been leader for 15 s %s.': '{1}，15 s 内一直没有领导者。',
  'No new command was applied in 30 s %s, though a leader was given one again and again.':
    '{1}，30 s 内没有应用任何新命令，尽管命令一再交给领导者。',
  'After 30 s %s, the service of %v %s; others have reached index %d.':
    '{1}，过了 30 s，{2} 的服务{3}；其他服务器已到达索引 {4}。',
  '%v applies %s at index %d, where %v has applied %s.': '{1} 在索引 {3} 应用 {2}，而 {4} 在那里应用了 {5}。',
  '%v applies index %d after index %d, so its service misses a command.':
    '{1} 在索引 {3} 之后应用索引 {2}，它的服务漏掉了命令。',
  '%v applies index %d again, when its service is at index %d.': '{1} 再次应用索引 {2}，而它的服务已在索引 {3}。',
  '%v applies %v at index %d, but Start has returned index %d for it.':
    '{1} 在索引 {3} 应用 {2}，但 Start 为它返回的索引是 {4}。',
  '%v gives its service a snapshot up to index %d, when the service is at index %d.':
    '{1} 把到索引 {2} 为止的快照交给服务，而服务已在索引 {3}。',
  '%v gives its service a snapshot for index %d that has %s.': '{1} 交给服务的索引 {2} 的快照里是{3}。',
  '%v gives its service a snapshot for index %d that has the state of index %d.':
    '{1} 交给服务的索引 {2} 的快照里是索引 {3} 的状态。',
  '%v restarts, and the first index that it applies is %d. A service that has lost its state needs those from index %d on.':
    '{1} 重启后应用的第一个索引是 {2}。丢失了状态的服务需要从索引 {3} 开始的条目。',
  'S%d and %v have both said that they lead term %d.': 'S{1} 和 {2} 都说自己是任期 {3} 的领导者。',
  'The loop at %s runs without a sleep, and keeps a processor busy for as long as it waits.':
    '{1} 处的循环从不休眠，等待多久就占用处理器多久。',
  'A server has printed more than 2 MB at one moment.': '一台服务器在同一时刻打印了超过 2 MB。',
  '%s ends the process at %s: %s': '{1} 在 {2} 结束了进程：{3}',
  '%v has not released %s for more than 10 s.': '{1} 超过 10 s 没有释放{2}。',
  'S%d %s. Waiting for the lock: %s.': 'S{1} {2}。等这把锁的位置：{3}。',

  // The key/value lab.
  'The %v of %v has not returned after 30 s without faults, though another Clerk is served.':
    '在没有故障的 30 s 里，{2} 的 {1} 没有返回，而另一个 Clerk 得到了服务。',
  'The %v of a new Clerk has not returned after 30 s without faults.':
    '在没有故障的 30 s 里，新 Clerk 的 {1} 没有返回。',
  'After 80 more Puts and 30 s, the Raft state of %v has %d bytes. maxraftstate is %d, and the course allows %d.':
    '又经过 80 次 Put 和 30 s，{1} 的 Raft 状态有 {2} 字节。maxraftstate 是 {3}，课程允许 {4}。',
  '%s, though it began after %s.': '{1}，但在它开始之前，{2}。',
  '%s, but nobody has written %s to that key.': '{1}，但没有人向这个键写过 {2}。',
  '%s: the %v has taken effect twice.': '{1}：{2} 生效了两次。',
  '%s, which no order of the writes to that key gives.': '{1}，但这个键的写入按任何次序都得不到这个结果。',
  '%s, but %s; Appends cannot lead from one to the other.': '{1}，但 {2}；Append 不能把一个变成另一个。',
  '%s, without %s, though it began after %s.': '{1}，其中没有 {2}，但在它开始之前，{3}。',
  '%s, though the %v began after %s.': '{1}，但在 {2} 开始之前，{3}。',
  '%s, which no Put has made.': '{1}，但没有哪次 Put 写过它。',
  '%s, but it has taken effect. A Clerk that has retried must return ErrMaybe.':
    '{1}，但它已经生效。重试过的 Clerk 必须返回 ErrMaybe。',
  '%s, but it has taken effect: %s. A Clerk that has retried must return ErrMaybe.':
    '{1}，但它已经生效：{2}。重试过的 Clerk 必须返回 ErrMaybe。',
  '%s, which is no result that this call can have.': '{1}，但这个调用不可能有这样的结果。',
  '%s, but the %v of %v is also known to have made version %d. Only one can have.':
    '{1}，但已知 {3} 的 {2} 也生成了版本 {4}。只能有一个成功。',
  '%s, and later %s. One of the two is wrong.': '{1}，之后 {2}。两者必有一个是错的。',
};

/** Sentences that the tap appends to a finding. */
export const GO_ADDITIONS: Readonly<Record<string, string>> = {
  'Waiting for the lock: %s.': '等这把锁的位置：{1}。',
  'Its goroutines wait to send at %s.': '它的 goroutine 在 {1} 等待发送。',
  'It is from the %v of %v.': '它来自 {2} 的 {1}。',
};

/** Values of those sentences that have words of their own. */
export const GO_PHRASES: Readonly<Record<string, string>> = {
  'without faults': '没有故障时',
  'while a majority was connected': '多数派连通时',
  'has applied nothing': '没有应用任何条目',
  'is still at index %d': '仍在索引 {1}',
  'bytes that the service has not written': '服务从未写过的字节',
  'A server': '一台服务器',
  'a lock': '一把锁',
  'the lock that it took at %s': '它在 {1} 拿到的锁',
  'waits at %s with the lock that it took at %s': '拿着在 {2} 得到的锁，停在 {1}',
  'has not released the lock that it took at %s': '没有释放它在 {1} 拿到的锁',
  '%v of %v returned %s with version %d': '{2} 的 {1} 返回了 {3}，版本为 {4}',
  '%v of %v returned %s': '{2} 的 {1} 返回了 {3}',
  '%v of %v returned': '{2} 的 {1} 已返回',
};
