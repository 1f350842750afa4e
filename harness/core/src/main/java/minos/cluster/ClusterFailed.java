package minos.cluster;

/** Thrown if a cluster could not be started or used; the message is one clear line for the user. */
public final class ClusterFailed extends Exception {
  private final boolean logged;

  public ClusterFailed(String message) {
    super(message);
    this.logged = false;
  }

  public ClusterFailed(String message, Throwable cause) {
    this(message, cause, /* logged= */ false);
  }

  private ClusterFailed(String message, Throwable cause, boolean logged) {
    super(message, cause);
    this.logged = logged;
  }

  /** Creates an exception whose details, such as build output, are in the run's log. */
  public static ClusterFailed logged(String message, Throwable cause) {
    return new ClusterFailed(message, cause, /* logged= */ true);
  }

  public boolean isLogged() {
    return logged;
  }
}
