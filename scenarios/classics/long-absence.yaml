name: long-absence
about: A follower is cut off for more writes than most logs keep, so it must catch up from a snapshot.
sources:
  'Raft §7': https://raft.github.io/raft.pdf
  'etcd#15271': https://github.com/etcd-io/etcd/issues/15271
  'hashicorp/raft#212': https://github.com/hashicorp/raft/issues/212
classic: true
run: { concurrency: 24, keys: 10 }
steps:
  - clients: { writers: 100, avoid: old-follower, rate: 1000, fill: true }
  - { partition: old-follower, id: away }
  # etcd keeps 5,000 entries behind its last snapshot.
  - { expect: 6100 writes succeed, heal: away }
  - { expect: a snapshot is being sent, clients: { only: old-follower, readers: 100 } }
  - { wait-until: an operation succeeds, limit: 12s, clients: {} }
  - wait: 1s
