name: Node.js
variables: {sync: ["on", "off", mostly], errors: [fatal, ignored, postponed]}
command: node log.mjs {ip} {client} {data}/log {var.sync} {var.errors}
ports: [client]
read: {http: "GET http://{address}:{client}/{key}"}
write: {http: "PUT http://{address}:{client}/{key}", body: "{value}"}
delete: {http: "DELETE http://{address}:{client}/{key}"}
