name: etcd
kubernetes:
  # Change these two to those of your cluster.
  context: local
  namespace: test
  image: nicolaka/netshoot:v0.13
nodes: [etcd-0, etcd-1, etcd-2]
port: 2379
client: ../etcd/client.js
faults: [partition, crash, pause]
settings:
  # Serializable reads come from the node that is asked, which may be behind.
  reads: [linearizable, serializable]
