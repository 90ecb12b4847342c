name: stalled-leader
about: The leader's disk hangs, which may keep it from stepping down, and then the leader is cut off.
sources:
  'etcd#15247': https://github.com/etcd-io/etcd/issues/15247
  'Raft thesis §6.2': https://github.com/ongardie/dissertation
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  - clients: { readers: 70, scouts: 3, rate: 200 }
  - { wait: 100ms, stalled-disk: leader }
  - { wait: 300ms, partition: old-leader }
  - { expect: another node leads, limit: 8s }
  - { expect: a write succeeds, wait: 1500ms }
