name: mute-leader
about: The leader can receive messages but cannot send any, so it learns of a new election while its clients are still writing.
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
