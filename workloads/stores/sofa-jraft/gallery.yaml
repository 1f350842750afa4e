description: sofa-jraft.yaml
promise: linearizability
# With SLF4J 2, all versions log at INFO to their output, whichever logger they bring.
versions:
  1.2.5:
    maven:
      - com.alipay.sofa:jraft-core:1.2.5
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  1.2.6:
    maven:
      - com.alipay.sofa:jraft-core:1.2.6
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  1.3.2:
    maven:
      - com.alipay.sofa:jraft-core:1.3.2
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  1.3.3:
    maven:
      - com.alipay.sofa:jraft-core:1.3.3
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  1.3.7:
    maven:
      - com.alipay.sofa:jraft-core:1.3.7
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  1.3.8:
    maven:
      - com.alipay.sofa:jraft-core:1.3.8
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  1.4.0:
    maven:
      - com.alipay.sofa:jraft-core:1.4.0
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
