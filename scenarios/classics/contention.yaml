name: contention
about: Many clients read and write a few keys as fast as they can, without any fault.
sources:
  'Jepsen: PostgreSQL 12.3': https://jepsen.io/analyses/postgresql-12.3
classic: true
run: { concurrency: 32, keys: 10 }
steps:
  - clients: { rate: 1000 }
  - wait: 20s
  - expect: a write succeeds
