name: etcd-upgrade
compose: ../compose.yaml
nodes: [etcd1, etcd2, etcd3]
port: 2379
client: ../members.js
outside: []
quorum: majority
# A known bug, which would end many runs: a member that was just removed panics if it is asked for its status.
allowedExits: [failed to find local ID in cluster members]
faults: [partition, slow, hold, connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew, transfer, replace-node, compact, defragment]
settings:
  # The compose file uses it as the tag of the image.
  version: [v3.6.16, v3.6.8, v3.5.37, v3.5.4]

claims:
  # Not back: etcd returns to an older minor release only by a procedure of its own.
  - name: A rolling upgrade from 3.5 stays linearizable
    upgrade: version=v3.5.37..v3.6.16
