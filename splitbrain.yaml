# What the bundled store promises, and what it does not. `splitbrain nightly` tests these claims, and
# `splitbrain claims` shows what the tests have found. For your own store, write them into its splitbrain.yaml.
# docs/run-nightly.md explains each line.
name: raft-kv
claims:
  - name: Reads that a majority confirms are linearizable
    set: { reads: index }
    evidence: &evidence
      operations: 200000
      time: 1h
      faults: { partition: 100, crash: 50, pause: 50, power-cut: 50, skew: 50, membership: 20 }

  - name: Reads through the log are linearizable
    set: { reads: log }
    evidence: *evidence

  # Each run tells the store how far its clocks will be off at most, so leases are as long as they can be.
  - name: Reads by lease are linearizable while clocks keep the limit
    set: { reads: lease }
    # A lease matters only if its leader is replaced without noticing, or if a voter forgets its promise.
    faults: [partition, hold, crash, pause, skew, transfer]
    evidence:
      operations: 200000
      time: 1h
      faults: { partition: 100, crash: 50, pause: 50, skew: 50, transfer: 20 }

  # The clock of the leader is slower than the store was told, so its lease ends too late.
  - name: Reads by lease are linearizable although a clock breaks the limit
    set: { reads: lease, maxClockDriftPpm: 1000 }
    scenario: slow-leader-clock
    expect: violation

  - name: Reads from any node are linearizable
    set: { reads: stale }
    expect: violation
