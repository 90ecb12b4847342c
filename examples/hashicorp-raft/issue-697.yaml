name: issue-697
about: hashicorp/raft 697. A follower keeps entries that conflict with a snapshot, and gets the snapshot again and again.
run: { seed: 1, duration: 20s, nodes: 3, concurrency: 40, rate: 20, keys: 10, settings: { trailing: 2 } }
steps:
  - transfer: n1
  - wait: 500ms
  # n1 appends many entries that no other node gets.
  - clients: { only: n1, writers: 100, rate: 200 }
  - partition: n1
  - wait: 500ms
  - clients: { rate: 0 }
  - wait-until: another node leads
  - transfer: n2
  # n2 appends fewer, and takes a snapshot of them.
  - clients: { only: n2, writers: 100, rate: 10 }
  - wait: 800ms
  - clients: { rate: 0 }
  - wait: 1500ms
  - heal: all
  - clients: { rate: 10 }
majorities: { by: crash, without: [[n0]] }
