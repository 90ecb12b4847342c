name: etcd
compose: compose.yaml
nodes: [etcd1, etcd2, etcd3]
port: 2379
client: members.js
outside: []
quorum: majority
# A known bug, which would end many runs: a member that was just removed panics if it is asked for its status.
allowedExits: [failed to find local ID in cluster members]
# The compose file lowers etcd's limits, so that runs reach them. Releases 3.5 keep 5,000 more entries anyway;
# for 3.6 alone, 1200 is enough, and leaves more time for other faults.
snapshotAfter: 6100
# Values span pages.
maxValueSize: 8kB
# The faults that random runs may use. The last two are in client.js.
faults: [partition, slow, hold, connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew, transfer, replace-node, compact, defragment]
settings:
  # The compose file uses it as the tag of the image.
  version: [v3.6.16, v3.6.12, v3.6.8, v3.5.37, v3.5.16, v3.5.12, v3.5.7, v3.5.4, v3.5.0]
  # Serializable reads come from the node that is asked, which may be behind.
  reads: [linearizable, serializable]

# What etcd promises. `splitbrain nightly --system examples/etcd` tests it.
claims:
  - name: Reads are linearizable by default
    set: { reads: linearizable }
    evidence: { operations: 5000, time: 5m, faults: { partition: 5, crash: 3, pause: 3 } }
  - name: Serializable reads are linearizable too
    set: { reads: serializable }
    faults: [partition]
    expect: violation
