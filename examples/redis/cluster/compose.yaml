x-redis: &redis
  image: redis:7.0
  command: redis-server /etc/redis.conf --dir /data
  volumes: ['./redis.conf:/etc/redis.conf:ro']
  healthcheck: { test: [CMD, redis-cli, ping], interval: 1s, retries: 30 }

x-healthy: &healthy { condition: service_healthy }

services:
  redis1: *redis
  redis2: *redis
  redis3: *redis
  redis4: *redis
  redis5: *redis
  redis6: *redis
  # Makes three shards, each with a primary and a replica.
  create:
    image: redis:7.0
    command: >-
      redis-cli --cluster create redis1:6379 redis2:6379 redis3:6379 redis4:6379 redis5:6379 redis6:6379
      --cluster-replicas 1 --cluster-yes
    depends_on:
      { redis1: *healthy, redis2: *healthy, redis3: *healthy, redis4: *healthy, redis5: *healthy, redis6: *healthy }
