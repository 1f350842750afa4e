# How Minos starts the server of this project, and how it reads and writes.
name: file-store
command: java -cp target/classes example.FileStore {client} {data}
ports: [client]

read:
  http: GET http://{address}:{client}/{key}
  absent: 404
write:
  http: PUT http://{address}:{client}/{key}
  body: "{value}"
