name: only-witness
about: The only follower that has the latest writes goes down just as the leader is cut off.
sources:
  'Raft §5.4.3': https://raft.github.io/raft.pdf
  'nats#7567': https://github.com/nats-io/nats-server/issues/7567
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  - clients: { writers: 100, avoid: old-follower, rate: 200 }
  - { partition: old-follower, id: laggard }
  - { expect: 20 writes succeed, power-cut: other-follower, or: [crash], id: witness }
  - partition: old-leader
  - clients: { readers: 100, avoid: old-leader }
  - heal: laggard
  - { wait: 300ms, heal: witness }
  - { expect: another node leads, limit: 12s }
  - { expect: an operation succeeds, wait: 300ms }
