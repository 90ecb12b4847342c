name: slow-clock
about: The leader's clock slows down and the leader is cut off, while clients read from it and write to the new leader.
sources:
  'Raft thesis §6.4.1': https://github.com/ongardie/dissertation
  'TiKV#964': https://github.com/tikv/tikv/issues/964
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  # A client that also writes would soon wait for a timeout, and read nothing.
  - clients: { readers: 60, scouts: 3, rate: 400 }
  # In place of this rate, a run uses the slowest one that the store's 'maxClockDrift' allows.
  - skew: { target: leader, rate: 0.5 }
  - { wait: 100ms, partition: old-leader }
  - { expect: another node leads, limit: 8s, wait: 1s }
