<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>minos</groupId>
    <artifactId>minos-parent</artifactId>
    <version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>minos-harness</artifactId>
  <name>Minos harness</name>
  <description>The command line, suites, reports and the JUnit extension of Minos, with all modules below them.</description>

  <properties>
    <!-- For -Pmutants. The parent's list would also select the tests in the jars of other modules. -->
    <mutants>minos.suite.*</mutants>
  </properties>

  <dependencies>
    <dependency>
      <groupId>minos</groupId>
      <artifactId>minos-store</artifactId>
    </dependency>
    <dependency>
      <groupId>minos</groupId>
      <artifactId>minos-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>minos</groupId>
      <artifactId>minos-check</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>minos</groupId>
      <artifactId>minos-check</artifactId>
      <version>${project.version}</version>
      <classifier>hard</classifier>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Stands for the logging back end of a user's project. -->
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- For minos.junit alone: whoever uses that has it. -->
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- Runs the stand-in for Knossos. -->
      <groupId>org.clojure</groupId>
      <artifactId>clojure</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.googlejavaformat</groupId>
      <artifactId>google-java-format</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- What Kubernetes takes for a Job, field by field. -->
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-batch</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <!-- For the many JVMs of the stand-in for Knossos, which live for seconds. -->
            <JAVA_TOOL_OPTIONS>${test.options} ${test.pages}</JAVA_TOOL_OPTIONS>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
