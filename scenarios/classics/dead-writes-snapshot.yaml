name: dead-writes-snapshot
about: The leader logs writes that it cannot replicate, comes back so late that it needs a snapshot, and then restarts.
sources:
  'Raft §7': https://raft.github.io/raft.pdf
  'hashicorp/raft#697': https://github.com/hashicorp/raft/issues/697
  'ScyllaDB#9965': https://github.com/scylladb/scylladb/issues/9965
classic: true
run: { concurrency: 24, keys: 10 }
steps:
  - clients: { writers: 100, only: leader, rate: 400 }
  - { wait: 200ms, partition: leader }
  - { wait: 500ms, clients: { writers: 100, avoid: old-leader, rate: 1000, fill: true } }
  - { expect: another node leads, limit: 8s }
  - { expect: 1100 writes succeed, clients: { rate: 0 } }
  - heal: partition
  - { expect: a snapshot is being sent, clients: { only: old-leader, readers: 100 } }
  - { wait-until: an operation succeeds, wait: 300ms, restart: old-leader, or: [crash, power-cut], id: stop }
  - { wait: 300ms, heal: stop }
  - { wait-until: an operation succeeds, wait: 300ms }
