<?xml version="1.0" encoding="UTF-8"?>
<!-- A project that tests with Minos. docs/java.md says where Maven gets Minos from. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>tickets</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <minos.version>0.7.0</minos.version>
  </properties>

  <dependencies>
    <dependency>
      <!-- Tests of Java objects: no other libraries. -->
      <groupId>minos</groupId>
      <artifactId>minos-junit</artifactId>
      <version>${minos.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Only for tests of replicated stores: workloads, systems, containers. -->
      <groupId>minos</groupId>
      <artifactId>minos-workloads</artifactId>
      <version>${minos.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>--enable-native-access=ALL-UNNAMED</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
