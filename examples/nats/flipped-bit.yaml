# yaml-language-server: $schema=../../scenarios/scenario.schema.json
name: nats-flipped-bit
about: One bit flips in a message of one replica. When that replica leads, the acknowledged write is gone.
run: { duration: 25s, workload: register, rate: 20, settings: { version: 2.12.1 } }
steps:
  - wait: 2s
  # A server compacts its Raft log when it shuts down, or after some minutes. Until then, the log has the message too.
  - restart: n1
  - heal: restart
  - damage: { target: n1, file: store/msgs/ }
  - heal: damage
