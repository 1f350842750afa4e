FROM debian:bookworm-slim
RUN apt-get update && apt-get install -y --no-install-recommends openjdk-17-jre-headless
WORKDIR /store
COPY lib lib
VOLUME /data
