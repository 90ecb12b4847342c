name: nats
compose: compose.yaml
nodes: [n1, n2, n3]
port: 4222
client: client.js
outside: []
# A leader answers reads without asking the others, so they may be stale.
workload: no-lost-writes
# By default, JetStream syncs only every two minutes. So it does not promise to survive power cuts or failed syncs.
faults: [partition, slow, hold, connection-reset, crash, restart, ambush, pause, slow-disk, stalled-disk, skew, transfer]
electionTimeout: 4s
speed: 5
timeouts: { setup: 90s }
settings:
  version: [2.12.1, 2.15.4, 2.15.3, 2.10.24, 2.10.22]
