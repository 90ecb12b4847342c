# yaml-language-server: $schema=../../scenarios/scenario.schema.json
name: nats-crash
about: The control for flipped-bit.yaml. The same replica restarts and crashes, but keeps its files.
run: { duration: 25s, workload: register, rate: 20, settings: { version: 2.12.1 } }
steps:
  - wait: 2s
  - restart: n1
  - heal: restart
  - crash: n1
  - heal: crash
