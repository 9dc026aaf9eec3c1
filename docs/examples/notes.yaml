kind: system
services:
  notes:
    command: python3 ./notes.py {client} {data}
write: {http: "POST http://{notes}/", body: "{value}"}
read: {http: "GET http://{notes}/"}
