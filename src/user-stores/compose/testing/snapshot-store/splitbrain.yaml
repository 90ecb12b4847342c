name: snapshot-store
compose: compose.yaml
nodes: [db]
port: 7000
client: client.mjs
outside: []
settings:
  mistake: [none, removes-early, syncs-late, trusts-torn-log, repairs-torn-log, ignores-failed-sync, repeats-failed-write, trusts-young-files, trusts-old-files]
