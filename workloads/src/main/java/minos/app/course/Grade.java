package minos.app.course;

import java.util.Locale;

/** The grade that the course gives for one measured value. */
enum Grade {
  BONUS,
  FULL_CREDIT,
  PARTIAL_CREDIT,
  NO_CREDIT;

  /** The number that the course prints for the grade. */
  @SuppressWarnings("EnumOrdinal") // the course numbers them in this order
  int number() {
    return ordinal();
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
