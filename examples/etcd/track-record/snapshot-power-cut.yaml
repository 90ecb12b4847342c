# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
name: etcd-snapshot-power-cut
about: A member loses power just after it has installed a snapshot. It starts with its old database, and takes that for the new one.
run: { duration: 45s, workload: register, concurrency: 20, rate: 200, settings: { version: v3.6.16 } }
every: 16s
steps:
  - clients: { avoid: etcd2, writers: 100 }
  - partition: etcd2
  - wait: 9s
  # A file that grows makes ext4 commit its journal, and the rename with it.
  - clients: { readers: 100 }
  - heal: partition
  - wait-until: all nodes have the same state
  - wait: 300ms
    power-cut: etcd2
    for: 1s
