# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
name: etcd 15271
about: A member is cut off until it needs a snapshot. Its watches then begin again.
run: { duration: 90s, concurrency: 20, rate: 100, settings: { version: v3.5.7 } }
steps:
  - clients: { avoid: etcd2, writers: 100, rate: 1000 }
  # Releases 3.5 keep 5,000 entries behind their last snapshot.
  - partition: etcd2
    for: 65s
    until: 6100 writes
