package minos.gallery.fetch;

/** The programs that fetch or prepare packages. */
enum RegistryClient {
  APT_GET("apt-get", "this store needs a machine with Debian, or a container with it"),
  DPKG_DEB("dpkg-deb", APT_GET.installHint, "unpacking the store"),
  MAVEN("mvn", "install Maven (Debian: apt-get install maven)"),
  NPM("npm", "install Node.js (Debian: apt-get install npm)"),
  MICROMAMBA("micromamba", "install micromamba, mamba or conda (https://mamba.readthedocs.io)"),
  MAMBA("mamba", MICROMAMBA.installHint),
  CONDA("conda", MICROMAMBA.installHint),
  JAVAC(
      "javac",
      "install a JDK 17 or later (Debian: apt-get install default-jdk)",
      "compiling its server");

  final String program;

  /** What to do if the program is missing. */
  final String installHint;

  /** The progress text shown while it runs. */
  final String progressLabel;

  RegistryClient(String program, String installHint) {
    this(program, installHint, "fetching the store");
  }

  RegistryClient(String program, String installHint, String progressLabel) {
    this.program = program;
    this.installHint = installHint;
    this.progressLabel = progressLabel;
  }
}
