name: old-answers
about: An idle leader is paused until it has been replaced. It then gets reads, and old replies from one follower.
sources:
  'etcd#20418': https://github.com/etcd-io/etcd/issues/20418
  'Raft thesis §6.4': https://github.com/ongardie/dissertation
classic: true
run: { concurrency: 24, keys: 2 }
steps:
  # Followers that forward reads always have a question under way. The leader has none of its own.
  - clients: { avoid: leader, rate: 1000 }
  - slow: { from: leader, latency: 200ms }
  - { wait: 400ms, hold: { to: leader } }
  - { wait: 700ms, pause: old-leader }
  - { expect: another node leads, limit: 8s }
  - { expect: a write succeeds, wait: 200ms, heal: pause }
  - clients: { rate: 1000 }
  # The news of its successor stays on the other link.
  - heal: { fault: hold, from: follower, to: old-leader }
  - wait: 300ms
