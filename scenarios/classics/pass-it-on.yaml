name: pass-it-on
about: The leader leaves, so a node that has only just caught up must bring another node up to date.
sources:
  'Raft §5.4': https://raft.github.io/raft.pdf
  'ZOOKEEPER-4925': https://github.com/apache/zookeeper/pull/2254
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  - clients: { writers: 100, rate: 100 }
  - { partition: old-follower, or: [hold, pause, crash, power-cut], id: laggard }
  # There is no majority without the other follower now. So it misses writes that commit only on its return.
  - { expect: a write succeeds, partition: other-follower, or: [hold, pause, crash, power-cut], id: heir }
  - { wait: 1s, heal: heir }
  - clients: { only: other-follower, readers: 100, rate: 50 }
  - { wait-until: an operation succeeds, wait: 100ms, partition: old-leader, or: [hold, pause, crash, power-cut] }
  - heal: laggard
  # This takes a failover and then a catch-up. In some stores, only the leader answers.
  - clients: { avoid: old-leader, readers: 100, rate: 50 }
  - { expect: an operation succeeds, limit: 12s, clients: { only: old-follower, readers: 100, rate: 50 } }
  - { wait-until: an operation succeeds, limit: 2s, clients: { readers: 100, rate: 400 } }
  - wait: 500ms
