name: watched-store
compose: ../replicated/compose.yaml
nodes: [n1, n2, n3]
port: 7000
client: client.mjs
outside: []
# Nobody takes over from the primary.
quorum: other
maxValueSize: 10kB
faults: [partition, slow, hold, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error]
settings:
  mistake:
    - keeps-tombstones
    - coalesces-events
    - delays-events
    - drops-tombstones
    - cuts-large-values
    - skips-events
    - repeats-on-resume
    - sorts-events-by-key
    - invents-delete
    - watch-falls-silent
