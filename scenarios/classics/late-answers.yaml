name: late-answers
about: An idle leader is cut off until it has been replaced. It then gets reads, and delayed replies from one follower.
sources:
  'etcd#20418': https://github.com/etcd-io/etcd/issues/20418
  'Raft thesis §6.4': https://github.com/ongardie/dissertation
classic: true
run: { concurrency: 24, keys: 2 }
steps:
  - clients: { avoid: leader, rate: 200 }
  - { wait: 300ms, hold: { to: leader } }
  # The followers have answered its last heartbeats, and now hear nothing more.
  - { wait: 300ms, partition: { from: old-leader } }
  - clients: { avoid: old-leader, rate: 400 }
  - { expect: another node leads, limit: 8s }
  - { expect: 10 writes succeed, clients: { only: old-leader, readers: 100, rate: 400 } }
  - { wait: 100ms, heal: { fault: hold, from: follower, to: old-leader } }
  - wait: 500ms
