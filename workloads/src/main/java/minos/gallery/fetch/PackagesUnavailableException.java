package minos.gallery.fetch;

/**
 * Thrown if packages cannot be fetched or used; its message is one line that says why, and what to
 * do.
 */
public final class PackagesUnavailableException extends Exception {
  PackagesUnavailableException(String message) {
    super(message);
  }
}
