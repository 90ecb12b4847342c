name: stop-in-catch-up
about: A follower misses many writes, and is stopped again while it catches up.
sources:
  'nats#6459': https://github.com/nats-io/nats-server/pull/6459
  'Dgraph#2707': https://github.com/dgraph-io/dgraph/pull/2707
  'ZOOKEEPER-4785': https://github.com/apache/zookeeper/pull/2111
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  - clients: { writers: 100, avoid: old-follower, rate: 1000, fill: true }
  - { partition: old-follower, id: away }
  - { expect: 1100 writes succeed, heal: away }
  - { wait: 300ms, restart: old-follower, or: [crash, power-cut], id: stop }
  - { wait: 500ms, heal: stop }
  - clients: { only: old-follower, readers: 100 }
  - { wait-until: an operation succeeds, wait: 500ms }
