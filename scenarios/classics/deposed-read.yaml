name: deposed-read
about: The leader is cut off, and clients read from it just after a new leader has accepted a write.
sources:
  'Raft §8': https://raft.github.io/raft.pdf
  'Jepsen: etcd and Consul': https://aphyr.com/posts/316-jepsen-etcd-and-consul
  'Consul#54': https://github.com/hashicorp/consul/issues/54
  'Jepsen: MongoDB': https://aphyr.com/posts/322-jepsen-mongodb-stale-reads
classic: true
run: { concurrency: 15, keys: 5 }
steps:
  - clients: { avoid: leader, scouts: 3, rate: 200 }
  - { wait: 200ms, partition: leader }
  - { expect: another node leads, limit: 8s }
  - { expect: a write succeeds, clients: { readers: 70, scouts: 3, rate: 400 } }
  - wait: 1s
