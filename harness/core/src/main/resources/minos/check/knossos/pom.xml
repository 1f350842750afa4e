<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- Copies Knossos and the libraries that it needs into a folder, for minos doctor. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>minos</groupId>
  <artifactId>minos-with-knossos</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <knossos.version>0.3.16</knossos.version>
    <knossos.repository>https://repo.clojars.org</knossos.repository>
  </properties>
  <repositories>
    <repository>
      <!-- A mirror in Maven's own settings replaces it by this id. -->
      <id>clojars</id>
      <url>${knossos.repository}</url>
    </repository>
  </repositories>
  <dependencies>
    <dependency>
      <groupId>knossos</groupId>
      <artifactId>knossos</artifactId>
      <version>${knossos.version}</version>
    </dependency>
  </dependencies>
  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
