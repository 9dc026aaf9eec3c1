kind: system
services:
  temporal:
    command: temporal server start-dev --headless --db-filename {data}/db --ip {client.host} --http-port {client.port} --port {grpc.port}
    ports: [client, grpc]
    ready: http://{client}/api/v1/namespaces/default
    stops-within-seconds: 60
write: {http: "POST http://{temporal}/api/v1/namespaces/default/workflows/{value}", body: {workflowType: {name: note}, taskQueue: {name: notes}}}
read: {http: "GET http://{temporal}/api/v1/namespaces/default/workflows/{value}"}
faults: {without: [power-loss, clock-step]} # the development server promises only to survive restarts
