name: replicated-store
compose: compose.yaml
nodes: [n1, n2, n3]
port: 7000
client: client.mjs
outside: []
# Nobody takes over from the primary.
quorum: other
faults: [partition, slow, hold, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew]
allowedExits: [restarting to apply the new settings]
logFindings: [digest mismatch]
settings:
  release: [1, 2]
  mistake:
    - none
    - forgets-first-key
    - rots-first-key
    - expires-keys
    - replica-forgets
    - replica-stops
    - replica-keeps-unanswered
    - serves-while-loading
    - fails-one-start
    - removes-early
    - syncs-late
    - segfaults
    - exits-fatally
    - exits-quietly
    - segfaults-when-cut-off
    - logs-mismatch
    - never-syncs
    - drops-writes
    - trusts-torn-log
    - trusts-young-files
    - ignores-failed-sync
    - repairs-torn-log
    - trusts-old-files
    - repeats-failed-write
    - lags
    - exits-when-cut-off
    - exits-on-purpose
    - logs-errors
    - reads-only-new-format
    - cannot-roll-back
    - joins-without-old-keys
    - reads-both-formats
    - exits-when-retired
    - refuses-retry
    - confirms-retry
