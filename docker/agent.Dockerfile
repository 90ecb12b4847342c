# The smallest image that works as the agent on Kubernetes: busybox and nft, 5 MB.
#
#   docker build --file docker/agent.Dockerfile --tag splitbrain-agent:1 docker
ARG BASE=node:24-bookworm-slim
FROM ${BASE} AS programs
RUN apt-get update \
 && apt-get install --yes --no-install-recommends busybox nftables \
 && mkdir -p /agent/bin /agent/tmp \
 && cp /bin/busybox /usr/sbin/nft /agent/bin \
 && for program in sh sleep grep rm; do ln -s busybox /agent/bin/$program; done \
 && cp --parents --dereference $(ldd /bin/busybox /usr/sbin/nft | grep -o '/lib[^ :]*' | sort -u) /agent

FROM scratch
COPY --from=programs /agent /
