FROM debian:bookworm-slim
RUN apt-get update && apt-get install -y --no-install-recommends patroni python3-etcd etcd-server postgresql-15 && install -d -o postgres /data
USER postgres
VOLUME /data
