# One server of the reference store. Built from a folder that ImageBuildContext writes: this file,
# minos-node.jar, and runtime/, whose opt/java is a Java runtime cut down to what the server needs.
# Where this machine has no Java that runs in the base, ImageBuildContext puts a stage "jdk" before this
# one, and the runtime comes from there.
ARG BASE=debian:bookworm-slim
FROM ${BASE}

# What the faults need: iptables and tc, ps, and a clock that can lie. A base that has them already
# needs no package mirror.
RUN command -v ip && command -v iptables && command -v ps \
      && ls /usr/lib/*/faketime/libfaketimeMT.so.1 \
    || { apt-get update \
      && apt-get install -y --no-install-recommends iproute2 iptables procps libfaketime \
      && rm -rf /var/lib/apt/lists/*; }

COPY runtime /
COPY minos-node.jar /opt/minos/

# A start takes half the processor time if its classes come from an archive. A server has loaded them when
# it knows a leader and has told its status; it needs a peer, or it would never encode a message. That takes
# two seconds; 5 s are the most. One that does not start says why on standard error, where the build's
# message takes it from.
RUN ldconfig; cd /tmp; \
    java="/opt/java/bin/java -XX:TieredStopAtLevel=1 -Xshare:off"; \
    node="-jar /opt/minos/minos-node.jar --peers n1=127.0.0.1:7000,n2=127.0.0.1:7002"; \
    $java $node --id n2 --data n2 >/dev/null 2>&1 & \
    peer=$!; \
    $java -XX:DumpLoadedClassList=classes $node --id n1 --data n1 --admin 127.0.0.1:7001 --events events >log 2>&1 & \
    server=$!; \
    for tenth in $(seq 50); do sleep 0.1; grep -q 'leader n[12]' log && break; done; \
    timeout 5 bash -c 'exec <>/dev/tcp/127.0.0.1/7001 && printf "GET /status HTTP/1.0\r\n\r\n" >&0 && cat' >/dev/null 2>&1; \
    kill $server $peer; wait; \
    test -s classes || { tail -n 3 log >&2; exit 1; }; \
    /opt/java/bin/java -XX:+UseSerialGC -Xmx384m -Xshare:dump -XX:SharedClassListFile=classes \
      -XX:SharedArchiveFile=/opt/minos/minos-node.jsa -cp /opt/minos/minos-node.jar >log 2>&1; \
    test -s /opt/minos/minos-node.jsa || { tail -n 3 log >&2; exit 1; }; \
    rm -rf /tmp/*

VOLUME /data

# No shell in between: signals reach the server itself.
ENTRYPOINT ["/opt/java/bin/java", "-XX:+UseSerialGC", \
    "-Xshare:auto", "-XX:SharedArchiveFile=/opt/minos/minos-node.jsa", \
    "-Xms64m", "-Xmx384m", "-Xss512k", "-XX:+ExitOnOutOfMemoryError", \
    "-jar", "/opt/minos/minos-node.jar"]
