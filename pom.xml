<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>minos</groupId>
  <artifactId>minos-parent</artifactId>
  <version>0.7.0</version>
  <packaging>pom</packaging>
  <name>Minos</name>
  <description>Judges replicated stores: runs a cluster, breaks it on purpose, and says whether it stayed linearizable.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <developers>
    <developer>
      <name>The maintainers of Minos</name>
    </developer>
  </developers>

  <modules>
    <module>harness</module>
    <module>node-image</module>
    <module>workloads</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- The same sources give the same jars; the launcher and the image rely on it. -->
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Tests that need a Docker engine, thousands of sockets, or five seconds or more run with -Plong or -Palone. -->
    <excludedGroups>docker,load,long,computing,alone</excludedGroups>
    <long.skipped>nightly</long.skipped>

    <!-- For each test; raise it for longer searches, such as -Dhistories=1000000 -Dtest.timeout=5h. -->
    <test.timeout>10m</test.timeout>
    <!-- Without the second compiler and parallel garbage collection, the tests need 40 % less processor time. Room for code and classes saves full collections. -->
    <test.options>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:ReservedCodeCacheSize=240m -XX:MetaspaceSize=256m</test.options>
    <!-- For a JVM that computes for half a minute or more, the second compiler pays if it gets only the hottest methods and inlines little. -->
    <test.computing>
      -XX:TieredStopAtLevel=4 -XX:Tier4InvocationThreshold=30000 -XX:Tier4MinInvocationThreshold=4000 -XX:Tier4CompileThreshold=90000
      -XX:Tier4BackEdgeThreshold=240000 -XX:FreqInlineSize=100 -XX:MaxInlineLevel=6 -XX:InlineSmallCode=1000 -Xmn400m
    </test.computing>
    <!-- Saves page faults, which are slow in virtual machines. Only Linux has the option. -->
    <test.pages>-XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off</test.pages>
    <!-- Many tests wait for servers and clocks, so that several classes at a time are over much sooner, on two cores as well. -->
    <test.forks>2</test.forks>
    <test.agent></test.agent>
    <documentation.phase>install</documentation.phase>

    <archunit.version>1.5.1</archunit.version>
    <asm.version>9.11.1</asm.version>
    <clojure.version>1.12.8</clojure.version>
    <errorprone.version>2.54.0</errorprone.version>
    <googlejavaformat.version>2.0.0</googlejavaformat.version>
    <groovy.version>6.0.2</groovy.version>
    <grpc.version>1.86.0</grpc.version>
    <h2.version>2.6.260</h2.version>
    <httpcore.version>5.5.1</httpcore.version>
    <jna.version>5.19.1</jna.version>
    <jackson.version>3.3.1</jackson.version>
    <jline.version>4.7.1</jline.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <kubernetes.version>8.0.0</kubernetes.version>
    <logback.version>1.6.10</logback.version>
    <nullaway.version>0.14.4</nullaway.version>
    <okio.version>3.19.0</okio.version>
    <picocli.version>4.7.7</picocli.version>
    <protobuf.version>4.37.1</protobuf.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml.version>3.2</snakeyaml.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <wire.version>7.2.2</wire.version>
    <!-- google-java-format, called by SourceStyleTest, reads javac's own syntax trees. -->
    <test.exports>
      --add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED
    </test.exports>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>minos</groupId>
        <artifactId>minos-check</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>minos</groupId>
        <artifactId>minos-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>minos</groupId>
        <artifactId>minos-disk</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>minos</groupId>
        <artifactId>minos-worlds</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>minos</groupId>
        <artifactId>minos-store</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>minos</groupId>
        <artifactId>minos-harness</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>minos</groupId>
        <artifactId>minos-bench</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>minos</groupId>
        <artifactId>minos-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-reader</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm</artifactId>
        <version>${asm.version}</version>
      </dependency>
      <dependency>
        <groupId>org.clojure</groupId>
        <artifactId>clojure</artifactId>
        <version>${clojure.version}</version>
      </dependency>
      <dependency>
        <groupId>org.testcontainers</groupId>
        <artifactId>testcontainers</artifactId>
        <version>${testcontainers.version}</version>
      </dependency>
      <!-- The next four share libraries. Each comes only with the one that needs its newest version, so Maven and Gradle choose alike. -->
      <dependency>
        <groupId>com.squareup.okio</groupId>
        <artifactId>okio-jvm</artifactId>
        <version>${okio.version}</version>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-okhttp</artifactId>
        <version>${grpc.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.squareup.okio</groupId>
            <artifactId>okio</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.android</groupId>
            <artifactId>annotations</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>animal-sniffer-annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java-util</artifactId>
        <version>${protobuf.version}</version>
        <exclusions>
          <exclusion>
            <groupId>com.google.code.gson</groupId>
            <artifactId>gson</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <!-- Only its parser of .proto files, without the generators of code. -->
        <groupId>com.squareup.wire</groupId>
        <artifactId>wire-schema-jvm</artifactId>
        <version>${wire.version}</version>
        <exclusions>
          <exclusion>
            <groupId>com.google.guava</groupId>
            <artifactId>guava</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.squareup.okio</groupId>
            <artifactId>okio-jvm</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jetbrains.kotlin</groupId>
            <artifactId>kotlin-stdlib</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.squareup</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.palantir.javapoet</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.core5</groupId>
        <artifactId>httpcore5</artifactId>
        <version>${httpcore.version}</version>
      </dependency>
      <dependency>
        <groupId>net.java.dev.jna</groupId>
        <artifactId>jna</artifactId>
        <version>${jna.version}</version>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.groovy</groupId>
        <artifactId>groovy</artifactId>
        <version>${groovy.version}</version>
      </dependency>
      <dependency>
        <groupId>com.h2database</groupId>
        <artifactId>h2</artifactId>
        <version>${h2.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-batch</artifactId>
        <version>${kubernetes.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.googlejavaformat</groupId>
        <artifactId>google-java-format</artifactId>
        <version>${googlejavaformat.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- Sets build.version for manifests: 0.7.0+COMMIT, with .changed if files differ from the commit; 0.7.0 without git.
               It would warn of every property that Maven has already, so .mvn/jvm.config shows only its errors. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
          <executions>
            <execution>
              <id>build-version</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <exportAntProperties>true</exportAntProperties>
                <target>
                  <exec executable="git" outputproperty="commit" errorproperty="commit.error" failifexecutionfails="false">
                    <arg value="--git-dir=${maven.multiModuleProjectDirectory}/.git"/>
                    <arg value="--work-tree=${maven.multiModuleProjectDirectory}"/>
                    <arg line="describe --always --exclude=* --abbrev=12 --dirty=.changed"/>
                  </exec>
                  <condition property="build.version" value="${project.version}+${commit}" else="${project.version}">
                    <matches string="${commit}" pattern="^[0-9a-f]+(\.changed)?$"/>
                  </condition>
                  <!-- Maven would keep a jar whose classes are unchanged, although its manifest names another commit. -->
                  <condition property="maven.jar.forceCreation">
                    <resourcecount count="0">
                      <restrict>
                        <zipfileset src="${project.build.directory}/${project.build.finalName}.jar"
                            includes="META-INF/MANIFEST.MF" erroronmissingarchive="false"/>
                        <containsregexp expression=" \Q${build.version}\E$"/>
                      </restrict>
                    </resourcecount>
                  </condition>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[${maven.compiler.release},)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <compilerArgs>
            <!-- Texts are put together without a bootstrap of each place: Minos starts sooner. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <forkCount>${test.forks}</forkCount>
          <!-- The same on every machine; it begins with the longest class, that of the manual. -->
          <runOrder>alphabetical</runOrder>
          <argLine>@{test.agent} ${test.exports} ${test.options} ${test.pages}</argLine>
          <environmentVariables>
            <!-- Its image would have to be pulled. Testcontainers then cleans up when the JVM ends. -->
            <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
            <!-- The engine of these tests is local. Inside a container, Testcontainers would pull an image to find the gateway. -->
            <TESTCONTAINERS_HOST_OVERRIDE>localhost</TESTCONTAINERS_HOST_OVERRIDE>
          </environmentVariables>
          <properties>
            <!-- A test that hangs fails with its name, instead of blocking the build. -->
            <configurationParameters>
              junit.jupiter.execution.timeout.default = ${test.timeout}
            </configurationParameters>
          </properties>
          <statelessTestsetReporter implementation="org.apache.maven.plugin.surefire.extensions.junit5.JUnit5Xml30StatelessReporter">
            <usePhrasedTestCaseMethodName>true</usePhrasedTestCaseMethodName>
          </statelessTestsetReporter>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- In place of the quick tests: the longer ones that can share the machine. -->
      <id>long</id>
      <properties>
        <long.groups>long | docker | load</long.groups>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
              <execution>
                <!-- Needs the packaged jars. Tests in containers skip themselves where no engine answers. -->
                <id>long</id>
                <phase>integration-test</phase>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <excludedGroups>alone,computing,${long.skipped}</excludedGroups>
                  <groups>${long.groups}</groups>
                  <!-- They wait even more. -->
                  <forkCount>3</forkCount>
                  <reportNameSuffix>long</reportNameSuffix>
                </configuration>
              </execution>
              <execution>
                <!-- Simulations and checks that never wait share one JVM, so that their code is compiled only once. -->
                <id>computing</id>
                <phase>integration-test</phase>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <excludedGroups>${long.skipped}</excludedGroups>
                  <groups>computing</groups>
                  <forkCount>1</forkCount>
                  <argLine>${test.options} ${test.computing} ${test.pages}</argLine>
                  <systemPropertyVariables>
                    <junit.jupiter.execution.parallel.enabled>true</junit.jupiter.execution.parallel.enabled>
                    <junit.jupiter.execution.parallel.mode.default>concurrent</junit.jupiter.execution.parallel.mode.default>
                    <junit.jupiter.execution.parallel.config.strategy>dynamic</junit.jupiter.execution.parallel.config.strategy>
                  </systemPropertyVariables>
                  <reportNameSuffix>computing</reportNameSuffix>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- In place of the quick tests: those that need the machine to themselves. All are in workloads, which is built last. -->
      <id>alone</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- With long and alone: no test is left out, random tests try ten times as many cases, and the jars of Javadoc are built. -->
      <id>nightly</id>
      <properties>
        <long.groups>long | docker | load | random</long.groups>
        <long.skipped>none-such</long.skipped>
        <!-- They compute for minutes: here the second compiler pays. -->
        <test.options>-Dminos.long=true</test.options>
        <documentation.phase>verify</documentation.phase>
      </properties>
    </profile>
    <profile>
      <!-- What belongs to a jar in a repository, and takes minutes: only for install and deploy, and at night. -->
      <id>documentation</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution>
                <id>sources</id>
                <phase>${documentation.phase}</phase>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <executions>
              <execution>
                <id>javadoc</id>
                <phase>${documentation.phase}</phase>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <quiet>true</quiet>
              <doclint>all,-missing</doclint>
              <notimestamp>true</notimestamp>
              <!-- No look at other sites: a build needs no more of the network than its dependencies. -->
              <detectJavaApiLink>false</detectJavaApiLink>
              <additionalJOptions>
                <!-- Halves the processor time, as in a quick build. -->
                <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
                <additionalJOption>-J-XX:+UseSerialGC</additionalJOption>
              </additionalJOptions>
            </configuration>
          </plugin>
          <plugin>
            <!-- Its usual execution would come before the two above. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-install-plugin</artifactId>
            <executions>
              <execution>
                <id>default-install</id>
                <phase>none</phase>
              </execution>
              <execution>
                <id>install-with-documentation</id>
                <goals>
                  <goal>install</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <configuration>
              <propertyName>test.agent</propertyName>
              <includes>minos/**</includes>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- In place of the quick tests: changes the code that decides verdicts, and counts how often the tests of its packages notice. -->
      <id>mutants</id>
      <properties>
        <mutants>minos.run.trust.*,minos.outcome.*,minos.recorded.*,minos.lineage.*</mutants>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
            <configuration>
              <targetClasses>${mutants}</targetClasses>
              <targetTests>${mutants}</targetTests>
              <failWhenNoMutations>false</failWhenNoMutations>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <outputFormats>HTML,CSV</outputFormats>
              <threads>${test.forks}</threads>
            </configuration>
            <executions>
              <execution>
                <phase>test</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Error Prone, NullAway and javac's own warnings about code and comments, in CI and with -Dlint: they more than double the time to compile. -->
      <id>lint</id>
      <activation>
        <property>
          <name>lint</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>true</fork>
              <compilerArgs combine.children="append">
                <!-- Halves the processor time of a javac that lives for seconds. -->
                <arg>-J-XX:TieredStopAtLevel=1</arg>
                <arg>-J-XX:+UseSerialGC</arg>
                <!-- As in test.pages. -->
                <arg>-J-XX:+IgnoreUnrecognizedVMOptions</arg>
                <arg>-J-XX:+UseTransparentHugePages</arg>
                <arg>-J-Xlog:pagesize=off</arg>
                <arg>-Xlint:all,-path,-processing,-serial,-exports,-requires-automatic,-module</arg>
                <arg>-Xdoclint:all/protected,-missing</arg>
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <!-- An unused variable may be called _, or have a name that says what is dropped.
                     A switch must list all cases here, so code that handles only a few uses if. -->
                <arg>-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -Xep:MissingSummary:OFF -Xep:UnnamedVariable:OFF -Xep:IfChainToSwitch:OFF</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
