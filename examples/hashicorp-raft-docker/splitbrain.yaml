name: hashicorp-raft
compose: compose.yaml
nodes: [kv1, kv2, kv3]
port: 8080
client: client.js
outside: []
faults: [partition, slow, hold, connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew]
settings:
  heartbeats: [at-once, in-order]    # at-once is what hashicorp/raft does, and what #695 needs
