name: hashicorp-raft
compose: compose.yaml
nodes: [kv1, kv2, kv3]
port: 8080
client: client.js
outside: []
settings:
  heartbeats: [at-once, in-order]    # at-once is what hashicorp/raft does, and what #695 needs
