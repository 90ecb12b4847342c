name: zookeeper
compose: compose.yaml
nodes: [zk1, zk2, zk3]
port: 2181
client: client.js
outside: []
quorum: majority
electionTimeout: 4s
speed: 5
faults: [partition, slow, hold, connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew]
settings:
  # The compose file uses it as the tag of the image.
  version: [3.9.6, 3.9.3]
  # What a read waits for: a majority, the leader, or nothing.
  reads: [quorum, sync, plain]
