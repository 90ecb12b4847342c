name: broken-link
about: The link between the leader and one follower breaks, while another follower can still reach both.
sources:
  'Raft thesis §9.6': https://github.com/ongardie/dissertation
  'An outage of etcd': https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  - clients: { readers: 40, scouts: 3, rate: 200 }
  - { wait: 200ms, partition: { from: leader, to: old-follower } }
  - partition: { from: old-follower, to: old-leader }
  # By now, that follower has stood for election.
  - wait: 3s
  - { expect: a write succeeds, limit: 8s, wait: 500ms }
