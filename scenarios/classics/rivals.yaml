name: rivals
about: All nodes are cut off from each other until each has started an election, and then all links heal at once.
sources:
  'Raft §5.2': https://raft.github.io/raft.pdf
  'Camunda#5356': https://github.com/camunda/camunda/issues/5356
  'Nebula#2405': https://github.com/vesoft-inc/nebula/issues/2405
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  - repeat: 3
    steps:
      - { partition: all, id: apart }
      - { wait: 1500ms, heal: apart }
      - { expect: a write succeeds, limit: 8s }
