package minos.text;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A constant of an enum that users and files name in lower case, with dashes. */
public interface Labelled {
  /** Implemented by every enum. */
  String name();

  /** The name for users and files: {@code BEFORE_LOG_FORCE} becomes {@code before-log-force}. */
  default String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static <T extends Labelled> Optional<T> find(T[] constants, String label) {
    return Stream.of(constants).filter(it -> it.label().equals(label)).findFirst();
  }

  static List<String> labels(Labelled[] constants) {
    return Stream.of(constants).map(Labelled::label).toList();
  }
}
