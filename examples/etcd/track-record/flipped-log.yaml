# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
name: etcd-flipped-log
about: One bit of a value flips in the log of a member. The log has checksums, so the member refuses to start.
run: { duration: 20s, workload: register, rate: 40, settings: { version: v3.6.16 } }
steps:
  - damage: { target: n2, file: .wal }
    for: 1s
