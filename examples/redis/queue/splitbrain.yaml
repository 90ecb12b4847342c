name: redis-queue
compose: compose.yaml
nodes: [redis]
port: 6379
client: client.js
workload: total-queue
outside: []
faults: [connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew]

settings:
  appendonly: ['yes', 'no']

claims:
  - name: With an append-only file, a crash loses no value
    faults: [crash]
  - name: Without it, a crash loses no value
    set: { appendonly: 'no' }
    faults: [crash]
    expect: violation
