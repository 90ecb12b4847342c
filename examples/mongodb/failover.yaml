name: failover
about: The clients lose the primary for some seconds. Then it crashes, and the driver has to find the new one.
run: { duration: 24s, concurrency: 3, rate: 60, keys: 3 }
steps:
  - partition: { from: clients, to: leader }
  - wait: 5s
  - heal: partition
  - crash: leader
  - wait-until: another node leads
  - wait: 1s
  - heal: crash
