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

  <artifactId>minos-check</artifactId>
  <name>Minos checkers</name>
  <description>Histories, models and the checkers of Minos, and the readers of recorded histories.</description>

  <dependencies>
    <dependency>
      <!-- For files alone: histories in memory need no library. -->
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <excludes>
                <exclude>minos/check/hard/**</exclude>
              </excludes>
            </configuration>
          </execution>
          <execution>
            <!-- The generators for minos bench. The tests of this module need them, so they cannot be in a later one. -->
            <id>hard</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>hard</classifier>
              <includes>
                <include>minos/check/hard/**</include>
              </includes>
            </configuration>
          </execution>
          <execution>
            <!-- The tests of the harness use its random histories. -->
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- Maven resolves it even if tests are skipped; it is empty then. -->
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
