# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
name: etcd-flipped-database
about: One bit of a value flips in a member's database, which has no checksums. The member serves the wrong value.
run: { duration: 20s, workload: register, rate: 40, settings: { version: v3.6.16 } }
steps:
  - damage: { target: n2, file: snap/db }
    for: 1s
