# yaml-language-server: $schema=../../scenarios/scenario.schema.json
name: zookeeper-2354
about: A server loses power after it has saved the data of a new epoch, but not yet the epoch. It cannot start again.
run: { duration: 45s, concurrency: 6, rate: 50, keys: 5, settings: { version: 3.9.6 } }
steps:
  # zk1 misses an election, and some writes after it.
  - steps:
      - partition: zk1
      - wait: 6s
      - steps: [{ crash: zk2, for: 1s }]
      - { wait-until: a write succeeds, limit: 20s, wait: 1s }
      - { ambush: { target: zk1, point: 'sync:version-#/currentEpoch.tmp', how: power-cut }, for: 20s, until: reaction }
