services:
  db:
    image: ${SPLITBRAIN_BASE_IMAGE:-node:24-bookworm-slim}
    command: [node, /program/server.mjs]
    cap_drop: [ALL]
    volumes: [./program:/program:ro, data:/data]
    environment:
      MISTAKE: ${SPLITBRAIN_SET_MISTAKE:-none}

volumes:
  data:
