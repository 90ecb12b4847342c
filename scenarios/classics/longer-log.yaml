name: longer-log
about: A former leader has the longest log but lacks the latest writes, and comes back when an election needs its vote.
sources:
  'Raft §5.4.1': https://raft.github.io/raft.pdf
  'hashicorp/raft#94': https://github.com/hashicorp/raft/issues/94
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  # The leader takes a write from each client that nobody else gets.
  - clients: { writers: 100, rate: 400 }
  - { wait: 1s, partition: all, id: apart }
  - { wait: 500ms, clients: { rate: 0, patient: 0 } }
  # Clients that repeat these writes would make the next leader's log as long. So there is none until they give up.
  - { wait: 3500ms, partition: old-leader, id: first }
  - heal: apart
  - { expect: another node leads, clients: { writers: 100, rate: 4 } }
  - { wait-until: a write succeeds, limit: 3s, clients: { rate: 0 } }
  - partition: { split: leader-minority }
  - heal: first
  - { expect: another node leads, clients: { readers: 100, rate: 400 } }
  - wait: 500ms
