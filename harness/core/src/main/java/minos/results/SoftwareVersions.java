package minos.results;

import java.util.Objects;

/** The versions of Minos, Java and the operating system that a run used. */
public record SoftwareVersions(String minos, String java, String os) {

  /** The versions of this process. */
  public static SoftwareVersions current() {
    return new SoftwareVersions(
        Objects.requireNonNullElse(
            SoftwareVersions.class.getPackage().getImplementationVersion(), "development"),
        System.getProperty("java.vm.version") + " (" + System.getProperty("java.vendor") + ")",
        "%s %s %s"
            .formatted(
                System.getProperty("os.name"),
                System.getProperty("os.version"),
                System.getProperty("os.arch")));
  }
}
