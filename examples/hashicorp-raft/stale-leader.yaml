name: stale-leader
about: hashicorp/raft. A candidate gets a snapshot, takes its sender for the leader, and refuses all pre-votes after that node has failed.
run: { seed: 1, duration: 15s, nodes: 3, concurrency: 5, rate: 15, keys: 3 }
steps:
  - transfer: n1
  - wait: 500ms
  - clients: { only: n1 }
  # n2 becomes a candidate, and falls behind n1's snapshot. n1 waits 10 s for the answer to a lost heartbeat.
  - partition: { from: n1, to: n2 }
  - wait: 4s
  # The connection for entries breaks. When n1 learns that, it sends the snapshot.
  - slow: { from: n2, to: n1, latency: 1s }
  - heal: partition
  - wait: 1700ms
  # n1 fails before n2's answer arrives. Its next request would make n2 a follower.
  - crash: n1
  - wait: 2s
majorities: { by: crash, without: [[n1]] }
