name: leaders-in-turn
about: Two leaders in a row are cut off with unreplicated writes, and the first comes back as the second leaves.
sources:
  'Raft §5.4.2, Figure 8': https://raft.github.io/raft.pdf
  'LogCabin#44': https://github.com/logcabin/logcabin/issues/44
  'canonical/raft#220': https://github.com/canonical/raft/issues/220
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  - clients: { writers: 70, scouts: 3, rate: 400 }
  - { wait: 200ms, partition: { split: leader-minority }, id: first }
  - { expect: another node leads, limit: 8s, partition: leader, or: [crash], id: second }
  - heal: first
  - { expect: another node leads, limit: 8s, wait: 20ms, partition: leader, or: [crash] }
  - heal: second
  - { expect: another node leads, limit: 8s, wait: 300ms }
