name: rivals
about: No node hears another one until all of them stand for election. Then all links come back at once.
run: { nodes: 3 }
steps:
  - repeat: 3
    steps:
      - { partition: all, id: apart }
      - { wait: 1500ms, heal: apart }
      - { wait-until: a write succeeds, limit: 6s }
