name: clock-set-back
about: The leader is cut off and its wall clock jumps back, while clients read from it and write to the new leader.
sources:
  'Raft thesis §6.4.1': https://github.com/ongardie/dissertation
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  # A client that also writes would soon wait for a timeout, and read nothing.
  - clients: { readers: 60, scouts: 3, rate: 400 }
  - { wait: 100ms, partition: leader }
  - skew: { target: old-leader, offset: -30s }
  - { expect: another node leads, limit: 8s, wait: 1s }
