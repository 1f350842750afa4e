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

  <artifactId>minos-jepsen</artifactId>
  <name>Minos for Jepsen</name>
  <description>The checkers of Minos as Jepsen checkers, in place of Knossos and Elle.</description>

  <dependencies>
    <dependency>
      <groupId>minos</groupId>
      <artifactId>minos-check</artifactId>
      <exclusions>
        <!-- No file is read, and the suite's clients may need another version. -->
        <exclusion>
          <groupId>tools.jackson.core</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- The suite brings Clojure, Jepsen and Knossos. The tests have stand-ins for the last two. -->
      <groupId>org.clojure</groupId>
      <artifactId>clojure</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
