FROM debian:bookworm-slim
RUN apt-get update && apt-get install -y --no-install-recommends rabbitmq-server && install -d -o rabbitmq /data
ENV PATH=/usr/lib/rabbitmq/bin:$PATH HOME=/data
USER rabbitmq
VOLUME /data
