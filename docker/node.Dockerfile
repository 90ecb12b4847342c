# One node of the bundled store. The harness builds it by itself when its code has changed, from an
# archive that holds package.json and the part of dist/ that a node needs; by hand:
#
#   npm run build && docker build --file docker/node.Dockerfile --tag splitbrain-node:manual .
#
# The base is the published image or the one that docker/build-base-images makes.
ARG BASE=node:24-bookworm-slim
FROM ${BASE}
LABEL splitbrain.image=node

# Volumes at these folders take their owner from here.
RUN mkdir /data /trace && chown node:node /data /trace
WORKDIR /store
COPY package.json ./
COPY dist/src/base ./dist/src/base
COPY dist/src/store ./dist/src/store

USER node
# 7001 peers, 7002 clients (frames), 7003 clients and status (HTTP)
EXPOSE 7001 7002 7003
CMD ["node", "dist/src/store/server/host/main.js"]
