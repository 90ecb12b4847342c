name: mongodb
compose: compose.yaml
nodes: [mongo1, mongo2, mongo3]
port: 27017
client: client.js
outside: []
faults: [partition, slow, hold, connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew]
# As in the client's setup. MongoDB's default is 10s.
electionTimeout: 2s
settings:
  w: [majority, '1']

# `splitbrain nightly --system examples/mongodb --budget 30m` tests these.
claims:
  - name: With w=majority, MongoDB is linearizable
    set: { w: majority }
    faults: [partition, crash]
    evidence: { operations: 2000, faults: { partition: 3, crash: 2 } }
  - name: With w=1, MongoDB is linearizable
    set: { w: '1' }
    faults: [partition]
    expect: violation
