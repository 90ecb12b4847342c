name: deaf-leader
about: The leader's last writes reach its followers, but their replies are lost. A new leader commits those writes while the clients still wait.
sources:
  'Raft §8': https://raft.github.io/raft.pdf
  'hashicorp/raft#561': https://github.com/hashicorp/raft/pull/561
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  - clients: { writers: 100, patient: 100, rate: 200 }
  - { wait: 200ms, hold: { to: leader }, id: deaf }
  # Its heartbeats might keep it in office for ever.
  - { wait: 200ms, partition: { from: old-leader } }
  - clients: { readers: 100, avoid: old-leader, patient: 100 }
  - { wait: 1s, clients: { avoid: old-leader, patient: 100 } }
  - { expect: another node leads, limit: 8s }
  - wait: 1s
