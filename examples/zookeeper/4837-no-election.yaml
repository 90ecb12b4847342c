# yaml-language-server: $schema=../../scenarios/scenario.schema.json
name: zookeeper-4837-control
about: The faults of 4837-dead-writes.yaml, but the server crashes before it wins an election. It drops its writes.
run: { duration: 60s, speed: 2, concurrency: 12, rate: 100, keys: 20, settings: { version: 3.9.6 } }
steps:
  # Among equals, the highest id wins. So zk3 leads after this.
  - clients: { rate: 0 }
  - { wait: 500ms, partition: zk2 }
  - { wait: 6s, heal: partition }
  # It logs some writes that nobody else gets.
  - { wait: 2s, clients: { writers: 100, only: zk3 } }
  - { wait: 1s, pause: [zk1, zk2] }
  # After any transaction of the next leader, zk3 would get a snapshot, which repairs it.
  - { wait: 500ms, clients: { rate: 0 } }
  - { id: first, crash: zk1 }
  - { id: second, crash: zk2 }
  - heal: pause
  - crash: zk3
  - heal: first
  - heal: second
  - { wait-until: a node leads, limit: 15s, heal: all }
  - { wait: 7s, clients: { readers: 100 } }
  - wait: 3s
