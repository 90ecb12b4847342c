name: contract-store
compose: ../replicated/compose.yaml
nodes: [n1, n2, n3]
port: 7000
client: client.mjs
outside: []
allowedExits: [the lock is taken]
# Its tests must pass on a busy machine.
timeouts: { operation: 5m, connect: 5m, start: 10m, restart: 5m, fault: 5m }
settings:
  release: [1, 2]
  mistake: [exits-on-request]
