name: postgres-standby
compose: compose.yaml
nodes: [primary, standby, bouncer]
port: 5432
roles:
  primaries: { nodes: [primary], clients: false }
  standbys: { nodes: [standby], clients: false }
  proxies: { nodes: [bouncer], port: 6432, disk: false }
client: client.js
outside: []
faults: [partition, slow, hold, connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew]
settings:
  # The compose file uses both: as the tag of the image, and as synchronous_commit.
  version: ['18.6', '15.18', '15']
  commit: [remote_apply, 'on', 'off']

# `splitbrain nightly --system examples/postgres/standby` tests them.
claims:
  - name: With remote_apply, reads from the standby are linearizable
    set: { commit: remote_apply }
    faults: [partition, crash, pause, power-cut]
    evidence: { operations: 2000, time: 1m }
  - name: With synchronous_commit=on, they are too
    set: { commit: 'on' }
    faults: [pause]
    expect: violation
