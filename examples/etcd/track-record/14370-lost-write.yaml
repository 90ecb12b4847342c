name: etcd 14370
about: A single member answers before it has synced its log, and then loses power.
run:
  duration: 60s
  settings: { version: v3.5.4 }
steps:
  - ambush: { target: all, point: 'sync:member/wal/#.wal', how: power-cut }
