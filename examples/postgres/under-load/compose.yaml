services:
  postgres:
    extends: { file: ../compose.yaml, service: postgres }
    # The bug needs a transaction that lasts a while, such as one in a deadlock. Clients wait for a second.
    command: [postgres, -c, deadlock_timeout=700ms, -c, log_min_messages=log]

  # Up to 5,000 unrelated transactions a second, with PostgreSQL's own tool.
  load:
    image: postgres:${SPLITBRAIN_SET_VERSION:-18.6}
    command:
      - sh
      - -c
      - >-
        until pg_isready; do sleep 0.2; done;
        export PGOPTIONS="-c default_transaction_isolation=$$(echo $$OTHERS | sed 's/-/\\ /')";
        echo 'SELECT 1' | pgbench --no-vacuum --file - --protocol prepared --client 2 --rate 5000 --time 86400
    environment:
      PGHOST: postgres
      PGUSER: postgres
      OTHERS: ${SPLITBRAIN_SET_OTHERS:-serializable}
    restart: always

volumes:
  data:
