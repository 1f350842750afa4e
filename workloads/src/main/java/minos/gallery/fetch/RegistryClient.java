package minos.gallery.fetch;

/**
 * A program, such as {@code npm}, that fetches packages from a registry or prepares them.
 *
 * @param progressLabel its step, as shown in the startup progress
 * @param installHint what to do if it is missing
 */
record RegistryClient(String program, String progressLabel, String installHint) {
  static final String FETCHING = "fetching the store";
}
