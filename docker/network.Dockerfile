# Holds the network of one service of a compose project, with the rules that keep its connections inside
# the run, and lead those between nodes through Toxiproxy.
# The harness builds it by itself when it is missing.
ARG BASE=node:24-bookworm-slim
FROM ${BASE} AS network
RUN apt-get update \
 && apt-get install --yes --no-install-recommends nftables iproute2 \
 && rm -rf /var/lib/apt/lists/*
CMD ["sleep", "infinity"]

# Only for runs that skew clocks or watch crash points. Docker copies /splitbrain into a volume, which the node mounts too. Loading
# clock.so once shows if a symbol is missing. Some storage drivers have no file capabilities, and the listener can do without.
FROM network AS clock
COPY clock /source/clock
COPY points /source/points
RUN apt-get update \
 && apt-get install --yes --no-install-recommends gcc libc6-dev libcap2-bin \
 && sh /source/clock/build /splitbrain \
 && sh /source/points/build /splitbrain \
 && { setcap cap_sys_ptrace=p /splitbrain/listen-capable || true; } \
 && LD_BIND_NOW=1 LD_PRELOAD=/splitbrain/clock.so /bin/true \
 && apt-get purge --yes --auto-remove gcc libc6-dev \
 && rm -rf /var/lib/apt/lists/*

# Only for runs with power cuts: creates the disks of the nodes, decides which pages reach them, and shuts them down without notice.
FROM network AS disk
COPY disk /source/disk
RUN apt-get update \
 && apt-get install --yes --no-install-recommends e2fsprogs gcc libc6-dev \
 && gcc -O2 -Wall -Werror -s -D_GNU_SOURCE -o /usr/local/bin/pages /source/disk/pages.c \
 && apt-get purge --yes --auto-remove gcc libc6-dev \
 && rm -rf /var/lib/apt/lists/*
