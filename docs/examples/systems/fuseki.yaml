kind: system
services:
  db:
    command: java -cp {here}/fuseki.jar org.apache.jena.fuseki.main.cmds.FusekiMainCmd --localhost --port {client.port} --tdb2 --loc {data} --update /ds
write: {http: "POST http://{db}/ds", headers: &update {content-type: application/sparql-update}, body: 'INSERT DATA { <urn:s> <urn:p> "{value}" }'}
delete: {http: "POST http://{db}/ds", headers: *update, body: 'DELETE DATA { <urn:s> <urn:p> "{value}" }'}
read: {http: "GET http://{db}/ds?default", headers: {accept: application/n-triples}}
