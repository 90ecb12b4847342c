x-node: &node
  image: ${SPLITBRAIN_BASE_IMAGE:-node:24-bookworm-slim}
  command: [node, /program/server.mjs]
  init: true

x-environment: &environment
  MISTAKE: ${SPLITBRAIN_SET_MISTAKE:-none}
  RELEASE: ${SPLITBRAIN_SET_RELEASE:-1}

services:
  n1:
    <<: *node
    volumes: [../program:/program:ro, data1:/data]
    environment: { <<: *environment, NAME: n1 }
  n2:
    <<: *node
    volumes: [../program:/program:ro, data2:/data]
    environment: { <<: *environment, NAME: n2, PRIMARY: n1 }
  n3:
    <<: *node
    volumes: [../program:/program:ro, data3:/data]
    environment: { <<: *environment, NAME: n3, PRIMARY: n1 }

volumes:
  data1:
  data2:
  data3:
