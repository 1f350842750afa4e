package minos.gallery.fetch;

/**
 * A program that fetches packages from a registry, such as {@code npm}, or prepares them.
 *
 * @param progressLabel what it does, for the progress of the start
 * @param installHint what to do if it is missing
 */
record RegistryClient(String program, String progressLabel, String installHint) {
  static final String FETCHING = "fetching the store";
}
