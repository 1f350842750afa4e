FROM debian:bookworm-slim
RUN apt-get update && apt-get install -y --no-install-recommends mariadb-server galera-4
WORKDIR /store
COPY transfer.sh .
VOLUME /data
