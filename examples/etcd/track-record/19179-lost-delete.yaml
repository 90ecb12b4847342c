# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
name: etcd 19179
about: A member crashes after a compaction at a delete. A watch from that revision then misses the delete.
run: { duration: 70s, rate: 100, keys: 100, settings: { version: v3.5.16 } }
every: 6s
steps:
  - clients: { writers: 70 }
  - wait: 2s
    clients: { rate: 0 }
  - ambush: { target: etcd2, point: 'sync:member/snap/db' }
    until: reaction
  - compact: etcd1
