# Needs librocksdb.so, from Debian's librocksdb-dev or conda-forge's rocksdb.
name: RocksDB
variables: {sync: ["on", "off"]}
command: python3 embedded.py {address} {client} {data}/db rocksdb {var.sync}
ports: [client]
read: {http: "GET http://{address}:{client}/{key}"}
write: {http: "PUT http://{address}:{client}/{key}", body: "{value}"}
delete: {http: "DELETE http://{address}:{client}/{key}"}
logs: ["{data}/db/LOG*"]
