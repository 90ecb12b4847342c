name: laggard-and-dead-leader
about: The leader dies while a follower is catching up, so the remaining nodes need that follower for a majority.
sources:
  'etcd#8243': https://github.com/etcd-io/etcd/issues/8243
  'canonical/raft#279': https://github.com/canonical/raft/issues/279
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  - clients: { writers: 100, avoid: old-follower, rate: 1000, fill: true }
  # Without pre-votes, the laggard forces elections. So it must hear nobody, and any node may lead by the end.
  - { partition: { to: old-follower }, id: laggard }
  - { expect: 1100 writes succeed, wait: 2s, slow: { from: old-follower, to: old-leader, latency: 1s } }
  - heal: laggard
  - { wait: 1500ms, crash: leader }
  - clients: { writers: 70, avoid: old-leader, rate: 100 }
  - { expect: a write succeeds, limit: 12s }
