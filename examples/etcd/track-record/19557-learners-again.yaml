name: etcd 19557
about: Two members join as learners, and are promoted. After an upgrade they count as learners again.
run:
  duration: 45s
  upgrade: version=v3.5.4..v3.6.16
steps:
  - replace-node: etcd2
  - replace-node: etcd3
  - upgrade-node: all
