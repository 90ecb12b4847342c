ARG VERSION
FROM postgres:$VERSION
RUN apt-get update \
 && apt-get install --yes --no-install-recommends pgbouncer \
 && rm -rf /var/lib/apt/lists/* \
 && install -d -o postgres /data
COPY pgbouncer.ini /etc/pgbouncer.ini
ENV PGDATA=/data/postgres
USER postgres
ENTRYPOINT []
