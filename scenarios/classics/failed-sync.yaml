name: failed-sync
about: An fsync fails on the leader, which gets time to carry on or rejoin, and then restarts.
sources:
  'ZOOKEEPER-4882': https://github.com/apache/zookeeper/pull/2268
  'canonical/raft#320': https://github.com/canonical/raft/issues/320
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  - clients: { rate: 200 }
  - { wait: 200ms, disk-error: leader, id: disk }
  - { wait-until: another node leads, limit: 5s, wait: 2s, heal: disk }
  - { expect: a write succeeds, limit: 8s }
  - { wait: 3s, crash: old-leader }
  - { wait: 500ms, heal: crash }
  - wait: 1s
