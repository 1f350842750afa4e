<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>minos</groupId>
    <artifactId>minos-parent</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>minos-node</artifactId>
  <name>Minos node: the reference Raft KV</name>
  <description>The replicated key-value store that comes with Minos.</description>

  <properties>
    <!-- These tests run beside the whole chain of harness modules, and use the core that is idle while one of those compiles. -->
    <test.forks>1</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>minos</groupId>
      <artifactId>minos-disk</artifactId>
    </dependency>
    <dependency>
      <groupId>minos</groupId>
      <artifactId>minos-disk</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- For configuration files, and the messages of Maelstrom and CS 3700. -->
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <!-- Only simulations use it, to count where a flaw matters: a server runs without it. -->
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <!-- So that the image can be built from the class path alone. -->
        <directory>${project.basedir}</directory>
        <includes>
          <include>Dockerfile</include>
        </includes>
        <targetPath>minos/node</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- target/minos-node.jar runs alone, wherever it is copied. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/minos-node.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>minos:minos-disk</include>
                  <include>tools.jackson.core:jackson-core</include>
                </includes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>minos:minos-disk</artifact>
                  <excludes>
                    <exclude>META-INF/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Its licences stay. -->
                  <artifact>tools.jackson.core:jackson-core</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/versions/**</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>minos.node.NodeMain</mainClass>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
            <manifestEntries>
              <!-- For java -jar in the archive's folder lib. -->
              <Class-Path>minos-disk-${project.version}.jar jackson-core-${jackson.version}.jar</Class-Path>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
