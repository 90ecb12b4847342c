name: redis-cluster
compose: compose.yaml
nodes: [redis1, redis2, redis3, redis4, redis5, redis6]
port: 6379
client: client.js
outside: []
faults: [partition, slow, hold, connection-reset, crash, restart, pause]
# As cluster-node-timeout in redis.conf.
electionTimeout: 5s

claims:
  - name: Without faults, Redis Cluster is linearizable
    faults: []
  - name: Redis Cluster is linearizable although links are cut
    faults: [partition]
    expect: violation
