# casebook 201-231 --driver MyStore.java --on compose:docs/examples/compose.yaml
x-node: &node
  image: localhost/mystore:1
  expose: [7000] # the driver's ports(), in their order; on macOS, publish them under ports:
  volumes: [/data]
services:
  n1:
    <<: *node
    command: --id 1 --data /data --listen :7000 --peers n1:7001,n2:7001,n3:7001
  n2:
    <<: *node
    command: --id 2 --data /data --listen :7000 --peers n1:7001,n2:7001,n3:7001
  n3:
    <<: *node
    command: --id 3 --data /data --listen :7000 --peers n1:7001,n2:7001,n3:7001
