/** What each row of the lab's tests does. */
export const labRows = {
  Basic4B: 'One client appends to its key and reads it, for three rounds of five seconds.',
  Speed4B:
    'One client makes 1,000 Appends. They may take 33 ms each on average, so the leader must not wait for its next heartbeat.',
  Concurrent4B: 'Five clients append to their own keys and read them, all at once.',
  Unreliable4B: 'Five clients append to their own keys and read them, while the network loses and delays messages.',
  UnreliableOneKey4B:
    'Five clients append to one key while messages are lost. Each value must be there once, in its client’s order.',
  OnePartition4B:
    'The leader and one follower are cut off. A client of the other three servers must be able to write and read.',
  'OnePartition4B.2': 'Two clients reach only the old leader and its follower. Their Put and Get must not return.',
  'OnePartition4B.3': 'The network heals. The waiting Put and Get must return, and the Put must take effect.',
  ManyPartitionsOneClient4B: 'One client appends and reads, while the partition changes about once a second.',
  ManyPartitionsManyClients4B: 'Five clients append and read, while the partition changes about once a second.',
  PersistOneClient4B: 'One client appends and reads. After each of three rounds, all servers crash and restart.',
  PersistConcurrent4B: 'Five clients append and read. After each of three rounds, all servers crash and restart.',
  PersistConcurrentUnreliable4B:
    'Five clients append and read while messages are lost. After each round, all servers restart.',
  PersistPartition4B:
    'Five clients append and read while the partitions change. After each round, all servers restart.',
  PersistPartitionUnreliable4B:
    'Five clients append and read through lost messages, changing partitions and restarts of all servers.',
  PersistPartitionUnreliableLinearizable4B:
    'Fifteen clients share their keys through lost messages, partitions and restarts. Their history must be linearizable.',
  SnapshotRPC4C:
    'One server misses 50 Puts, which the others remove from their logs. Then it is needed for a majority.',
  SnapshotSize4C: 'One key is written 400 times. Each snapshot may have 500 bytes at most.',
  Speed4C: 'One client makes 1,000 Appends while the servers take snapshots. They may take 33 ms each on average.',
  SnapshotRecover4C: 'One client appends and reads. After each round, all servers restart from their snapshots.',
  SnapshotRecoverManyClients4C:
    'Twenty clients append and read. After each round, all servers restart from their snapshots.',
  SnapshotUnreliable4C: 'Five clients append and read while messages are lost and the servers take snapshots.',
  SnapshotUnreliableRecover4C:
    'Five clients append and read while messages are lost. After each round, all servers restart from their snapshots.',
  SnapshotUnreliableRecoverConcurrentPartition4C:
    'Five clients append and read through lost messages, partitions, and restarts from snapshots.',
  SnapshotUnreliableRecoverConcurrentPartitionLinearizable4C:
    'Fifteen clients share their keys through lost messages, partitions, and restarts from snapshots. Their history must be linearizable.',
  InitialElection3A: 'Three servers must elect one leader, and keep their term while nothing fails.',
  ReElection3A:
    'The leader is cut off, and then a majority. A majority must have a leader, and a minority must elect none.',
  ManyElections3A: 'Nine times, up to three of seven servers are cut off. The others must have one leader.',
  BasicAgree3B: 'All three servers must apply three commands at consecutive indexes.',
  RPCBytes3B: 'The leader gets ten commands of 5,000 bytes. It may send each only about once to each follower.',
  FollowerFailure3B: 'With one follower cut off, commands must commit. With both cut off, none may.',
  LeaderFailure3B:
    'The leader is cut off, and the others must go on. When the next leader is cut off too, nothing may commit.',
  FailAgree3B: 'A follower misses four commands, and must catch up when it returns.',
  FailNoAgree3B:
    'With three of five servers cut off, nothing may commit. When they return, commands must commit again.',
  ConcurrentStarts3B: 'The leader gets five commands at once. Each must be applied at the index that it was given.',
  Rejoin3B: 'A leader that is cut off accepts three commands. When it returns, the newer log must replace them.',
  Backup3B: 'Twice, a minority collects 50 entries that cannot commit. The next leader must repair those logs in time.',
  Count3B: 'The tester counts the requests for an election, for twelve commands, and in an idle second.',
  Persist13C: 'All servers restart, then the leader, then a follower. Commands must commit after each restart.',
  Persist23C: 'Five times, two servers miss a command. They restart, and form a majority with one server that has it.',
  Persist33C: 'The two servers that have a command crash. One restarts, and must pass the command on to the third.',
  Figure83C:
    'For 1,000 rounds, a leader crashes soon after it has accepted a command. No applied command may be replaced.',
  UnreliableAgree3C: 'Commands must commit in 50 rounds, while the network loses and delays messages.',
  Figure8Unreliable3C:
    'For 1,000 rounds, leaders are cut off while responses are lost or come very late. Then all servers must agree.',
  ReliableChurn3C: 'Servers crash, restart and are cut off at random, while commands keep coming.',
  UnreliableChurn3C:
    'Servers crash, restart and are cut off at random, while commands keep coming and messages are lost.',
  SnapshotBasic3D: 'The servers get commands for 30 rounds. Their snapshots must keep the logs short.',
  SnapshotInstall3D: 'In each of 30 rounds, one server is cut off while the others take snapshots. It must catch up.',
  SnapshotInstallUnreliable3D:
    'In each of 30 rounds, one server is cut off and must catch up from a snapshot, while messages are lost.',
  SnapshotInstallCrash3D: 'In each of 30 rounds, one server is down while the others take snapshots. It must catch up.',
  SnapshotInstallUnCrash3D:
    'In each of 30 rounds, one server is down and must catch up from a snapshot, while messages are lost.',
  SnapshotAllCrash3D: 'Five times, all servers crash, and must go on from their snapshots and logs.',
  SnapshotInit3D: 'All servers restart twice. The write between the restarts must not lose the snapshot.',
} as const;
