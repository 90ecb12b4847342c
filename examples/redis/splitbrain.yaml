name: redis
compose: compose.yaml
nodes: [redis1, redis2, redis3]
port: 6379
client: client.js
outside: []
faults: [partition, slow, hold, connection-reset, crash, restart, pause]

# Redis with Sentinel is made for availability. `splitbrain nightly --system examples/redis` tests this.
claims:
  - name: Without faults, Redis is linearizable
    faults: []
    evidence: { operations: 10000, time: 3m }
  - name: Redis is linearizable although links are cut
    faults: [partition]
    expect: violation
