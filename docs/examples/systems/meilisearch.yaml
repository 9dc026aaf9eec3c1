kind: system
services:
  search: {command: "meilisearch --db-path {data}/db --http-addr {client} --no-analytics"}
write: {http: "POST http://{search}/indexes/notes/documents", body: [{id: "{value}"}]}
read: {http: "GET http://{search}/indexes/notes/documents?limit=100000", unique: true}
