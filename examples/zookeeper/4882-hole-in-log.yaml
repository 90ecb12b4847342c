# yaml-language-server: $schema=../../scenarios/scenario.schema.json
name: zookeeper-4882
about: A sync of the leader fails. It joins again with a hole in its log, and then cannot start.
run: { duration: 40s, concurrency: 12, rate: 400, keys: 5, settings: { version: 3.9.6 } }
every: 15s
steps:
  - { disk-error: leader, for: 8s }
