// The same project for Gradle 9.1 or later.
plugins { java }

repositories {
  mavenLocal() // where `mvn install` puts Minos
  mavenCentral()
}

dependencies {
  testImplementation("minos:minos-junit:0.7.0") // tests of Java objects: no other libraries
  testImplementation("minos:minos-workloads:0.7.0") // only for tests of replicated stores
  testImplementation("org.junit.jupiter:junit-jupiter:6.1.3")
  testRuntimeOnly("org.junit.platform:junit-platform-launcher:6.1.3")
}

java { toolchain { languageVersion = JavaLanguageVersion.of(25) } }

tasks.test {
  useJUnitPlatform()
  jvmArgs("--enable-native-access=ALL-UNNAMED")
}
