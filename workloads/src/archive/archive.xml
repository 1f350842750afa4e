<?xml version="1.0" encoding="UTF-8"?>
<!-- minos-VERSION.tar.gz and .zip: what docs/install.md unpacks. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
    <format>zip</format>
  </formats>
  <baseDirectory>minos-${project.version}</baseDirectory>

  <files>
    <file>
      <source>../minos</source>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>${project.build.directory}/minos.jar</source>
    </file>
    <file>
      <source>src/archive/THIRD-PARTY.txt</source>
      <outputDirectory>licences</outputDirectory>
    </file>
  </files>

  <fileSets>
    <fileSet>
      <directory>..</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>LICENSE</include>
        <include>README.md</include>
        <include>CHANGELOG.md</include>
        <include>docs/**</include>
        <!-- What the manual links to. -->
        <include>CONTRIBUTING.md</include>
        <include>action.yml</include>
        <include>harness/ARCHITECTURE.md</include>
        <include>harness/bench/proving-ground/README.md</include>
        <include>harness/core/src/test/resources/minos/outcome/stack/shapes/README.md</include>
        <include>harness/jepsen/src/bench/compare.clj</include>
        <include>results/golden/**</include>
        <include>workloads/src/archive/Dockerfile</include>
        <include>workloads/stores/**</include>
      </includes>
      <excludes>
        <exclude>docs/example/target/**</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>suites</directory>
      <outputDirectory>suites</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>

  <dependencySets>
    <dependencySet>
      <!-- Where the manifest of minos.jar looks for them. -->
      <outputDirectory>lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </dependencySet>
    <dependencySet>
      <!-- The licence texts that the libraries themselves carry; THIRD-PARTY.txt has the others. -->
      <outputDirectory>licences/${artifact.artifactId}</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <unpack>true</unpack>
      <unpackOptions>
        <includes>
          <include>META-INF/*LICENSE*</include>
          <include>META-INF/*NOTICE*</include>
          <include>META-INF/AL2.0</include>
          <include>META-INF/LGPL2.1</include>
        </includes>
      </unpackOptions>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </dependencySet>
  </dependencySets>
</assembly>
