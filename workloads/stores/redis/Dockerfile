FROM debian:bookworm-slim
COPY root/lib /usr/lib
COPY root/usr /usr
VOLUME /data
