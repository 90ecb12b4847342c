# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
name: contention
about: Many clients work on few keys, without any fault.
run:
  duration: 60s
  concurrency: 20
  rate: 500
  keys: 10
steps: []
