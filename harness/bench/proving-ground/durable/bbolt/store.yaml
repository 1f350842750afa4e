name: bbolt
variables: {requests: [concurrent, serial]}
command: ./server {address}:{client} {data} {var.requests}
ports: [client]
read: {http: "GET http://{address}:{client}/{key}"}
write: {http: "PUT http://{address}:{client}/{key}", body: "{value}"}
