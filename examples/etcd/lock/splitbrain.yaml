name: etcd-lock
compose: ../compose.yaml
nodes: [etcd1, etcd2, etcd3]
port: 2379
client: client.js
outside: []
faults: [partition, slow, hold, connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew]
operations: operations.mjs
timeouts: { operation: 10s }
settings:
  # With fencing, etcd refuses the write of a client that no longer holds the lock.
  fencing: [revision, none]

claims:
  - name: A lock on a lease protects a counter while the leader's clock is fast
    set: { fencing: none }
    scenario: fast-leader.yaml
    expect: violation
  - name: It does with fencing
    set: { fencing: revision }
    scenario: fast-leader.yaml
    evidence: { operations: 1000, time: 2m, faults: { skew: 5 } }
