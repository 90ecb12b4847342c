name: restarted-voter
about: The leader is cut off, and while its lease is still valid, one follower restarts and another asks for its vote.
sources:
  'Raft thesis §6.4.1': https://github.com/ongardie/dissertation
  'Nebula#5352': https://github.com/vesoft-inc/nebula/issues/5352
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  # Without writes, the log of the follower that is cut off stays current.
  - clients: { readers: 100, only: old-leader, rate: 200 }
  - { wait: 500ms, partition: { to: old-follower }, id: deaf }
  # It stands for election, and its requests arrive as soon as the voter is back.
  - { hold: { from: old-follower }, id: requests }
  - { wait: 2s, partition: old-leader }
  - { crash: other-follower, or: [power-cut], id: voter }
  # Some nodes answer only once they know a leader, so the next steps do not wait for that.
  - { wait: 10ms, heal: voter, background: true }
  - heal: deaf
  - { wait: 30ms, heal: requests }
  - clients: { readers: 60, scouts: 3, rate: 400 }
  - { expect: another node leads, limit: 8s, wait: 1s }
