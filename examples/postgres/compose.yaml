services:
  postgres:
    image: postgres:${SPLITBRAIN_SET_VERSION:-18.6}
    # The workload causes deadlocks. By default, each would block its transactions for a second.
    command: [postgres, -c, deadlock_timeout=20ms, -c, log_min_messages=log]
    volumes: [data:/data]
    environment:
      PGDATA: /data/postgres
      POSTGRES_HOST_AUTH_METHOD: trust

volumes:
  data:
