name: interrupted-request
about: A node is killed at a rare call to its disk, while it works on a fault of the client.
steps:
  - clients: { writers: 70, rate: 1000 }
  - repeat: 2
    steps:
      - wait: 500ms
        steps:
          - { ambush: n1, for: 2s, until: reaction }
          - { own: { name: any, target: n1 }, for: 1s }
      - { wait-until: n1 serves, limit: 6s }
