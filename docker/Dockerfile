# splitbrain itself, for machines without Node:
#
#   docker build --file docker/Dockerfile --tag splitbrain .
#
# docs/install.md says how to use it.
ARG BASE=node:24-bookworm-slim

FROM ${BASE} AS build
LABEL splitbrain.image=build
WORKDIR /splitbrain
COPY package.json package-lock.json .npmrc ./
RUN npm ci --ignore-scripts
COPY tsconfig.json tsconfig.build.json ./
COPY scripts/build.js ./scripts/
COPY bin ./bin
COPY checker ./checker
COPY workloads ./workloads
COPY src ./src
RUN npm run build && npm prune --omit=dev --ignore-scripts

FROM ${BASE}
LABEL org.opencontainers.image.title=splitbrain \
      org.opencontainers.image.description="Tests whether a replicated store is linearizable" \
      org.opencontainers.image.licenses=Apache-2.0
COPY --from=build /splitbrain/package.json /splitbrain/
COPY --from=build /splitbrain/bin /splitbrain/bin
COPY --from=build /splitbrain/node_modules /splitbrain/node_modules
COPY --from=build /splitbrain/dist /splitbrain/dist
COPY splitbrain.yaml /splitbrain/
# The version of the bundled store depends on it.
COPY docker/node.Dockerfile /splitbrain/docker/
COPY scenarios /splitbrain/scenarios
RUN ln -s /splitbrain/bin/splitbrain.js /usr/local/bin/splitbrain \
 && mkdir /work && chown node:node /work
# The user's folder is mounted here.
WORKDIR /work
USER node
ENTRYPOINT ["splitbrain"]
CMD ["--help"]
