name: postgres-under-load
compose: compose.yaml
nodes: [postgres]
port: 5432
client: ../client.js
outside: []
faults: [connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew]
consistency: serializable
settings:
  # The compose file uses it as the tag of the image.
  version: ['18.6', '15.18']
  isolation: [serializable]
  # The isolation level of the unrelated transactions.
  others: [serializable, read-committed]
