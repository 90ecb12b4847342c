name: etcd-under-load
compose: compose.yaml
nodes: [etcd1, etcd2, etcd3]
port: 2379
client: client.js
outside: []
faults: [partition, slow, hold, connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew]
settings:
  # The compose file uses it as the tag of the image.
  version: [v3.6.16, v3.6.12, v3.5.0]
