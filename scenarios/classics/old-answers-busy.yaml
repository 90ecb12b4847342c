name: old-answers-busy
about: A leader with reads in flight is paused until it has been replaced. It then gets new reads, and old replies from one follower.
sources:
  'etcd#20418': https://github.com/etcd-io/etcd/issues/20418
  'Raft thesis §6.4': https://github.com/ongardie/dissertation
classic: true
run: { concurrency: 24, keys: 2 }
steps:
  - clients: { readers: 70, rate: 200 }
  - { wait: 300ms, hold: { to: leader } }
  - { wait: 100ms, pause: old-leader }
  - clients: { avoid: old-leader, rate: 200 }
  - { expect: another node leads, limit: 8s }
  - { expect: 10 writes succeed, clients: { only: old-leader, readers: 100, rate: 200 } }
  - { wait: 200ms, heal: pause }
  - { wait: 20ms, heal: { fault: hold, from: follower, to: old-leader } }
  - wait: 500ms
