description: ratis.yaml
promise: linearizability
versions:
  3.2.2:
    maven:
      - org.apache.ratis:ratis-server:3.2.2
      - org.apache.ratis:ratis-grpc:3.2.2
      - org.apache.ratis:ratis-metrics-default:3.2.2
      - org.slf4j:slf4j-simple:2.0.13 # or it logs nothing
