# The delay for each key keeps a rewrite going until the next fault is set.
name: Redis
command: >-
  redis-server --bind {ip} --port {client} --dir {data} --protected-mode no
  --appendonly yes --appendfsync always --rdb-key-save-delay 50000
ports: [client]
client: {redis: "{address}:{client}"}
faults:
  rewrite: redis-cli -h {address} -p {client} BGREWRITEAOF | grep started
