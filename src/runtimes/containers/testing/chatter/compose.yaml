# Three nodes that only talk to each other, for the tests of ComposeCluster. Like real compose files, it has
# container names, published ports and volumes.
x-node: &node
  image: ${SPLITBRAIN_BASE_IMAGE:-node:24-bookworm-slim}
  command: node /chatter/node.mjs
  restart: unless-stopped
  environment:
    PEERS: a b c
services:
  a:
    <<: *node
    hostname: a
    container_name: chatter-a
    ports: ["127.0.0.1:39713:8000"]
    volumes: ["./node.mjs:/chatter/node.mjs:ro", "a-data:/data"]
  b:
    <<: *node
    hostname: b
    volumes: ["./node.mjs:/chatter/node.mjs:ro", "b-data:/data"]
    depends_on: [a]
  c:
    <<: *node
    hostname: c
    volumes: ["./node.mjs:/chatter/node.mjs:ro", "/data"]
  # Starts only because of `.env`.
  dashboard:
    image: ${SPLITBRAIN_BASE_IMAGE:-node:24-bookworm-slim}
    command: sleep infinity
    profiles: [watched]
volumes:
  a-data: {}
  b-data: {}
