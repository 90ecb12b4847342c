name: postgres
compose: compose.yaml
nodes: [postgres]
port: 5432
client: client.js
outside: []
consistency: serializable
# The faults that random runs may use. The last two are in client.js.
faults: [connection-reset, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew, checkpoint, vacuum]
settings:
  # The compose file uses it as the tag of the image.
  version: ['18.6', '15.18', '15', '12.3']
  isolation: [serializable, repeatable-read, read-committed]

# What PostgreSQL promises. `splitbrain nightly --system examples/postgres` tests it.
claims:
  # Beyond this condition, it has a known bug: see track-record/README.md.
  - name: SERIALIZABLE is serializable while fewer than 1,000 others commit during any transaction
    set: { isolation: serializable }
    consistency: serializable
  - name: REPEATABLE READ is snapshot isolation
    set: { isolation: repeatable-read }
    consistency: snapshot-isolation
  - name: READ COMMITTED is serializable too
    set: { isolation: read-committed }
    consistency: serializable
    faults: [pause]
    expect: violation
