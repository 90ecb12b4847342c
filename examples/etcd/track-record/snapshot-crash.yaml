# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
name: etcd-snapshot-crash
about: A member crashes just after it has installed a snapshot. It keeps what it had not synced, so nothing is lost.
run: { duration: 45s, workload: register, concurrency: 20, rate: 200, settings: { version: v3.6.16 } }
every: 16s
steps:
  - clients: { avoid: etcd2, writers: 100 }
  - partition: etcd2
  - wait: 9s
  - clients: { readers: 100 }
  - heal: partition
  - wait-until: all nodes have the same state
  - wait: 300ms
    crash: etcd2
    for: 1s
