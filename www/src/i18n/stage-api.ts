/** What `core/cli/stages/adapter.js` gives the starter's classes. A test compares the names. */
import type { Language } from './language.ts';

export type ApiItem = readonly [signature: string, english: string, chinese: string];

export interface ApiGroup {
  /** What stands before each name in the code. */
  readonly owner: string;
  readonly title: Readonly<Record<Language, string>>;
  readonly note?: Readonly<Record<Language, string>>;
  readonly items: readonly ApiItem[];
}

export const API = {
  server: {
    owner: 'this.',
    title: { en: 'In the class `Raft`', 'zh-CN': '在 `Raft` 类里' },
    note: {
      en: 'The checks read `role`, `currentTerm`, `commitIndex` and `log`, so keep those fields as the starter has them.',
      'zh-CN': '检查会读取 `role`、`currentTerm`、`commitIndex` 和 `log`，所以请保持这些字段和起步代码里的一样。',
    },
    items: [
      ['me', 'The number of this server. Servers count from 0.', '这台服务器的编号，从 0 开始。'],
      ['peers', 'The numbers of all other servers, as an array.', '所有其他服务器的编号，是一个数组。'],
      [
        'random(least, most)',
        'A random whole number. Use it instead of `Math.random`, so that runs repeat.',
        '一个随机整数。请用它代替 `Math.random`，这样模拟才能重现。',
      ],
      ['now()', 'The virtual time in ms.', '虚拟时间，单位是 ms。'],
      [
        'setElectionTimer(ms)',
        'Calls `onElectionTimeout` once after this time. It replaces the time set before.',
        '在这段时间之后调用一次 `onElectionTimeout`。它会取代之前设定的时间。',
      ],
      [
        'setHeartbeatTimer(ms)',
        'Calls `onHeartbeatTimeout` once after this time. It replaces the time set before.',
        '在这段时间之后调用一次 `onHeartbeatTimeout`。它会取代之前设定的时间。',
      ],
      [
        'sendRequestVote(peer, { term, lastLogIndex, lastLogTerm })',
        'The response comes to `onRequestVoteResponse`: soon, late or never.',
        '响应会交给 `onRequestVoteResponse`：可能很快，可能很晚，也可能永远不来。',
      ],
      [
        'sendPreVote(peer, { term, lastLogIndex, lastLogTerm })',
        'Only if you want a pre-vote. It goes the way of a RequestVote, with `request.kind` set to `prevote`.',
        '只在你想要预投票时使用。它和 RequestVote 走同样的方法，只是 `request.kind` 为 `prevote`。',
      ],
      [
        'sendAppendEntries(peer, { term, prevLogIndex, prevLogTerm, entries, leaderCommit })',
        'The response comes to `onAppendEntriesResponse`. You may add fields to requests and responses.',
        '响应会交给 `onAppendEntriesResponse`。你可以给请求和响应添加字段。',
      ],
      [
        'sendInstallSnapshot(peer, { term, lastIncludedIndex, lastIncludedTerm, data })',
        'The response comes to `onInstallSnapshotResponse`.',
        '响应会交给 `onInstallSnapshotResponse`。',
      ],
      ['apply(index, entry)', 'Hands a committed entry to the store.', '把一个已提交的条目交给存储。'],
      [
        'applySnapshot(snapshot)',
        'Hands a leader’s snapshot to the store, in place of all entries up to its index.',
        '把领导者的快照交给存储，代替直到它的索引为止的所有条目。',
      ],
      [
        'persist({ currentTerm, votedFor, log })',
        'Saves these as they are now. `onStart` gets them back after a crash.',
        '保存它们此刻的值。崩溃之后 `onStart` 会拿回它们。',
      ],
    ],
  },
  log: {
    owner: 'this.log.',
    title: { en: 'The log', 'zh-CN': '日志' },
    items: [
      ['lastIndex', 'The index of the last entry; 0 in an empty log.', '最后一个条目的索引；空日志是 0。'],
      ['lastTerm', 'The term of the last entry; 0 in an empty log.', '最后一个条目的任期；空日志是 0。'],
      [
        'get(index)',
        'The entry `{ term, command }` at an index, or undefined.',
        '某个索引处的条目 `{ term, command }`，没有则是 undefined。',
      ],
      [
        'termAt(index)',
        'The term of that entry, or undefined. It also knows index 0, and the last index of the snapshot.',
        '那个条目的任期，没有则是 undefined。它也认得索引 0 和快照的最后一个索引。',
      ],
      ['after(index)', 'An array of all entries after an index.', '某个索引之后的所有条目，是一个数组。'],
      [
        'append(entries)',
        'Adds an entry, or an array of them, at the end. An entry with the command null is a no-op. You may add fields that JSON can write.',
        '在末尾添加一个条目或一组条目。命令为 null 的条目是 no-op（空操作）。你可以添加能写成 JSON 的字段。',
      ],
      ['removeAfter(index)', 'Removes all entries after an index.', '删除某个索引之后的所有条目。'],
      [
        'snapshot',
        'Its `{ index, term, data }`. The index is 0 until the first snapshot.',
        '它的 `{ index, term, data }`。第一次快照之前索引是 0。',
      ],
      [
        'compact({ index, term, data })',
        'Puts this snapshot in place of the entries up to its index. Later entries stay.',
        '用这个快照取代直到它的索引为止的条目。之后的条目保留。',
      ],
    ],
  },
  service: {
    owner: 'this.',
    title: { en: 'In the class `Store`', 'zh-CN': '在 `Store` 类里' },
    items: [
      [
        'start(request)',
        'Gives a request to Raft. Returns `{ index, term }` of its entry, or null unless this server is leader. You may add fields that JSON can write; `onApply` gets them.',
        '把请求交给 Raft。返回它的条目的 `{ index, term }`；这台服务器不是领导者时返回 null。你可以添加能写成 JSON 的字段，`onApply` 会收到它们。',
      ],
      [
        'reply(request, value)',
        'Tells the client that its request is done. A Get also needs its value.',
        '告诉客户端它的请求已完成。Get 还需要它的值。',
      ],
      ['refuse(request)', 'Tells the client to try another server.', '让客户端去试另一台服务器。'],
      [
        'isLeader()',
        'Whether this server takes itself for the leader. It may be wrong.',
        '这台服务器是否认为自己是领导者。它可能是错的。',
      ],
      [
        'snapshotEvery',
        'The number of entries between two snapshots; Infinity in a run without any.',
        '两次快照之间的条目数；不需要快照的模拟里是 Infinity。',
      ],
      [
        'snapshot(index, data)',
        'Gives Raft the state after the entry at this index, as a string.',
        '把这个索引处的条目执行之后的状态交给 Raft，是一个字符串。',
      ],
    ],
  },
} as const satisfies Readonly<Record<string, ApiGroup>>;
