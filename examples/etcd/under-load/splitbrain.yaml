name: etcd-under-load
compose: compose.yaml
nodes: [etcd1, etcd2, etcd3]
port: 2379
client: client.js
outside: []
settings:
  # The compose file uses it as the tag of the image.
  version: [v3.6.16, v3.6.12, v3.5.0]
