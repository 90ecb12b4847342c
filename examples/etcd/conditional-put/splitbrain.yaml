name: etcd-conditional-put
compose: ../compose.yaml
nodes: [etcd1, etcd2, etcd3]
port: 2379
client: client.js
outside: []
faults: [partition, slow, hold, connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew]
operations: operations.mjs
settings:
  reads: [linearizable, serializable]

claims:
  - name: Conditional puts and reads are linearizable
  - name: They are with serializable reads too
    set: { reads: serializable }
    faults: [partition]
    expect: violation
