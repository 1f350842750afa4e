FROM debian:bookworm-slim
RUN apt-get update && apt-get install -y --no-install-recommends etcd-server
CMD exec etcd --name $NAME --data-dir /data --enable-v2 --initial-cluster $PEERS \
    --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://$NAME:2380 \
    --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://$NAME:2379
