name: clock-set-back
about: A leader is cut off, and its wall clock jumps back. Clients go on reading there, and write at its successor.
run: { nodes: 3 }
steps:
  # A client that also writes would soon wait for a timeout, and read nothing.
  - clients: { readers: 60, scouts: 3, rate: 400 }
  - { wait: 100ms, partition: leader, id: cut }
  - { skew: { target: old-leader, offset: -30s }, id: clock }
  - { wait-until: another node leads, limit: 6s, wait: 1s, heal: cut }
