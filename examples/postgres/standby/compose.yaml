x-image: &image
  build:
    context: .
    args:
      VERSION: ${SPLITBRAIN_SET_VERSION:-18.6}

services:
  primary:
    <<: *image
    expose: [5432]
    volumes: [primary:/data]
    command:
      - sh
      - -ec
      - |
        if [ ! -s $$PGDATA/PG_VERSION ]; then
          initdb --auth trust --no-locale
          printf 'host all all all trust\nhost replication all all trust\n' >> $$PGDATA/pg_hba.conf
        fi
        exec postgres -c 'listen_addresses=*' -c 'synchronous_standby_names=*' -c wal_keep_size=256MB \
          -c synchronous_commit=${SPLITBRAIN_SET_COMMIT:-remote_apply}

  standby:
    <<: *image
    expose: [5432]
    volumes: [standby:/data]
    command:
      - sh
      - -ec
      - |
        until [ -f $$PGDATA/standby.signal ]; do
          rm -rf $$PGDATA
          pg_basebackup --host primary --pgdata $$PGDATA --write-recovery-conf --checkpoint fast || sleep 0.5
        done
        # It applies each commit a little late, as a busy standby does.
        exec postgres -c 'listen_addresses=*' -c wal_retrieve_retry_interval=200ms -c recovery_min_apply_delay=10ms

  bouncer:
    <<: *image
    expose: [6432]
    command: [/usr/sbin/pgbouncer, /etc/pgbouncer.ini]

volumes:
  primary:
  standby:
