# yaml-language-server: $schema=../../scenarios/scenario.schema.json
name: zookeeper-4925
about: A server that has caught up and then leads does not pass on what it had missed.
run: { duration: 90s, concurrency: 12, rate: 40, keys: 20, settings: { version: 3.9.3 } }
every: 40s
steps:
  - clients: { writers: 100 }
  - { crash: follower, id: laggard }
  # The leader logs some writes that it cannot commit. The other server learns them when it catches up.
  - wait: 1s
    steps: [{ partition: leader, for: 2s }]
  - clients: { readers: 100 }
  - wait: 3s
  - { wait-until: a node leads, limit: 20s, wait: 1s }
  # Now that server must teach the first one.
  - { crash: leader, for: 8s }
  - heal: laggard
