services:
  redis:
    image: redis:7.0
    command:
      - redis-server
      - --protected-mode
      - 'no'
      - --appendonly
      - ${SPLITBRAIN_SET_APPENDONLY:-yes}
      - --appendfsync
      - always
    volumes: [data:/data]

volumes:
  data:
