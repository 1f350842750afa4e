FROM debian:bookworm-slim
COPY root/usr /usr
VOLUME /data
