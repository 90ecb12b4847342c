# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
name: fast-leader
about: The leader's clock runs five times too fast, so leases expire while their holders still rely on them.
run:
  duration: 40s
  concurrency: 10
  rate: 40
  keys: 4
every: 10s
steps:
  - skew: { target: leader, rate: 5 }
    for: 8s
