# yaml-language-server: $schema=../../scenarios/scenario.schema.json
name: zookeeper-4882-control
about: The leader crashes in place of its failed sync. It starts again.
run: { duration: 40s, concurrency: 12, rate: 400, keys: 5, settings: { version: 3.9.6 } }
every: 15s
steps:
  - { crash: leader, for: 8s }
