name: pass-it-on
about: A node that has just caught up must bring another node up to date, because the leader has left.
run: { nodes: 3 }
steps:
  - clients: { writers: 100, rate: 100 }
  - { partition: n2, id: laggard }
  # There is no majority without n1 now. So it misses writes that commit only on its return.
  - { wait-until: a write succeeds, limit: 6s, partition: n1, id: heir }
  - { wait: 1s, heal: heir }
  - clients: { readers: 100, rate: 50 }
  - { wait-until: n1 serves, limit: 6s, wait: 100ms, partition: leader }
  - heal: laggard
  # This takes a failover and then a catch-up.
  - { wait-until: n2 serves, limit: 12s, clients: { readers: 100, rate: 400 } }
  - wait: 500ms
