kind: system
services:
  logs:
    command: victoria-logs -storageDataPath {data} -httpListenAddr {client} -inmemoryDataFlushInterval 1s -retentionPeriod 10y -futureRetention 10y
    stops-within-seconds: 30
write: {http: "POST http://{logs}/insert/jsonline", body: {_msg: "{value}"}, durable-after-seconds: 5}
read: {http: "GET http://{logs}/select/logsql/query?query=* | fields _msg", unique: true}
actions: {merge: {http: "GET http://{logs}/internal/force_merge"}}
