name: dead-writes
about: The leader logs writes that it cannot replicate, crashes, and comes back before the new leader has accepted a write.
sources:
  'Raft §5.3': https://raft.github.io/raft.pdf
  'ZOOKEEPER-4837': https://github.com/apache/zookeeper/pull/2172
  'Copycat#265': https://github.com/atomix/copycat/issues/265
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  - clients: { writers: 100, only: leader, rate: 400 }
  - { wait: 500ms, partition: leader }
  - { wait: 500ms, clients: { rate: 0 } }
  - { crash: old-leader, or: [power-cut] }
  - heal: partition
  - { expect: another node leads, limit: 8s, heal: all }
  - { wait: 2s, clients: { readers: 100 } }
  - expect: an operation succeeds
