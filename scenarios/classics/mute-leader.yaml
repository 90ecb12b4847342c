name: mute-leader
about: A leader hears all nodes, but none hears it, so it learns of the next election while its clients go on.
sources:
  'Raft §5.1': https://raft.github.io/raft.pdf
  'hashicorp/raft#695': https://github.com/hashicorp/raft/issues/695
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  # The successor replaces the entries of all writes that wait at the leader.
  - clients: { writers: 100, scouts: 3, patient: 100, rate: 200 }
  - { wait: 200ms, partition: { from: leader } }
  - { wait: 200ms, clients: { readers: 40, scouts: 3, patient: 100, rate: 200 } }
  - { expect: another node leads, limit: 8s }
  - { expect: a write succeeds, wait: 500ms }
