name: etcd-one-node
compose: compose.yaml
nodes: [etcd]
port: 2379
client: ../client.js
outside: []
faults: [connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew, compact, defragment]
settings:
  # The compose file uses it as the tag of the image.
  version: [v3.6.16, v3.5.4]

claims:
  - name: A single member loses no write that it has acknowledged
    evidence: { operations: 5000, time: 5m, faults: { power-cut: 5, ambush: 5 } }
