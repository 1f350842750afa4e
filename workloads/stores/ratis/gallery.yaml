description: ratis.yaml
promise: linearizability
# With SLF4J 2, all versions log at INFO to their output, whichever logger they bring.
versions:
  2.5.1:
    maven:
      - org.apache.ratis:ratis-server:2.5.1
      - org.apache.ratis:ratis-grpc:2.5.1
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.0.0:
    maven:
      - org.apache.ratis:ratis-server:3.0.0
      - org.apache.ratis:ratis-grpc:3.0.0
      - org.apache.ratis:ratis-metrics-default:3.0.0
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.1.0:
    maven:
      - org.apache.ratis:ratis-server:3.1.0
      - org.apache.ratis:ratis-grpc:3.1.0
      - org.apache.ratis:ratis-metrics-default:3.1.0
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.1.1:
    maven:
      - org.apache.ratis:ratis-server:3.1.1
      - org.apache.ratis:ratis-grpc:3.1.1
      - org.apache.ratis:ratis-metrics-default:3.1.1
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.1.3:
    maven:
      - org.apache.ratis:ratis-server:3.1.3
      - org.apache.ratis:ratis-grpc:3.1.3
      - org.apache.ratis:ratis-metrics-default:3.1.3
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.2.0:
    maven:
      - org.apache.ratis:ratis-server:3.2.0
      - org.apache.ratis:ratis-grpc:3.2.0
      - org.apache.ratis:ratis-metrics-default:3.2.0
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.2.2:
    maven:
      - org.apache.ratis:ratis-server:3.2.2
      - org.apache.ratis:ratis-grpc:3.2.2
      - org.apache.ratis:ratis-metrics-default:3.2.2
      - org.slf4j:slf4j-simple:2.0.13 # or it logs nothing
