# S3Proxy and Iggy for pipelines, on loopback alone; an extra, for whoever has Docker and prefers servers that stay. `make dev-up` starts them.
services:
  s3:
    image: andrewgaul/s3proxy:latest
    environment:
      S3PROXY_AUTHORIZATION: aws-v4
      S3PROXY_IDENTITY: casebook
      S3PROXY_CREDENTIAL: casebook-dev
      S3PROXY_ENDPOINT: http://0.0.0.0:9000 # inside the container
      JCLOUDS_PROVIDER: filesystem-nio2
      JCLOUDS_FILESYSTEM_BASEDIR: /data
    ports: ["127.0.0.1:9000:9000"]
  iggy:
    image: apache/iggy:0.8.0
    environment:
      IGGY_ROOT_USERNAME: casebook
      IGGY_ROOT_PASSWORD: casebook-dev
      IGGY_TCP_ADDRESS: 0.0.0.0:8090 # inside the container
      IGGY_HEARTBEAT_ENABLED: "true" # without it a member that stands still keeps its partitions
    cap_add: [SYS_NICE]
    security_opt: ["seccomp:unconfined"] # for io_uring
    ulimits: {memlock: -1}
    ports: ["127.0.0.1:8090:8090"]
