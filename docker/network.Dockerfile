# Holds the network of one node of a compose project, with the rules that lead its connections through
# Toxiproxy. The harness builds it by itself when it is missing.
ARG BASE=node:24-bookworm-slim
FROM ${BASE} AS network
RUN apt-get update \
 && apt-get install --yes --no-install-recommends nftables \
 && rm -rf /var/lib/apt/lists/*
CMD ["sleep", "infinity"]

# Only for runs that skew clocks. Docker copies /splitbrain into a volume, which the node mounts too. Without a
# version of the C library in it, clock.so works with all of them. With -Bsymbolic, its functions call each other
# even if a program has its own of the same name. Loading it once shows if a symbol is missing.
FROM network AS clock
COPY clock.c clock-next.h clock-waits.h /splitbrain/
RUN apt-get update \
 && apt-get install --yes --no-install-recommends gcc libc6-dev \
 && cd /splitbrain \
 && gcc -O2 -Wall -Werror -shared -fPIC -nostdlib -fno-stack-protector -Wl,-Bsymbolic -o clock.so clock.c \
 && LD_BIND_NOW=1 LD_PRELOAD=./clock.so /bin/true \
 && apt-get purge --yes --auto-remove gcc libc6-dev \
 && rm -rf /var/lib/apt/lists/* \
 && truncate --size 4096 clock \
 && chmod 666 clock

# Only for runs with power cuts: creates the disks of the nodes, and shuts them down without notice.
FROM network AS disk
RUN apt-get update \
 && apt-get install --yes --no-install-recommends e2fsprogs xfsprogs \
 && rm -rf /var/lib/apt/lists/*
