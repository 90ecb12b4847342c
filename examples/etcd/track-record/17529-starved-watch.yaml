# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
name: etcd 17529
about: A watcher reads so slowly that its member's buffers fill up. A compaction then drops the events that wait.
run: { duration: 70s, concurrency: 20, rate: 1000, settings: { version: v3.5.12 } }
steps:
  - clients: { writers: 100 }
  - repeat: 12
    steps:
      - wait: 3s
        compact: etcd1
        for: 2s
