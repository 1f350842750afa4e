package minos.gallery.fetch;

/**
 * A program, such as {@code npm}, that fetches or prepares packages.
 *
 * @param progressLabel the progress text shown while it runs
 * @param installHint what to do if it is missing
 */
record RegistryClient(String program, String progressLabel, String installHint) {
  static final String FETCHING_PROGRESS_LABEL = "fetching the store";
}
