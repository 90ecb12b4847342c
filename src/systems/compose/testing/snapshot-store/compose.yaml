services:
  db:
    image: ${SPLITBRAIN_BASE_IMAGE:-node:24-bookworm-slim}
    command: [node, /server.mjs]
    cap_drop: [ALL]
    volumes: [./server.mjs:/server.mjs:ro, data:/data]
    environment:
      MISTAKE: ${SPLITBRAIN_SET_MISTAKE:-none}

volumes:
  data:
