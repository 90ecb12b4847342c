name: slow-clock
about: The clock of a leader slows down, and the leader is cut off. Clients go on reading there, and write at its successor.
run: { nodes: 3 }
steps:
  # A client that also writes would soon wait for a timeout, and read nothing.
  - clients: { readers: 60, scouts: 3, rate: 400 }
  - { skew: { target: leader, rate: 0.5 }, id: clock }
  - { wait: 100ms, partition: old-leader, id: cut }
  - { wait-until: another node leads, limit: 6s, wait: 1s, heal: cut }
