package minos.app.course;

/** The grade that the course gives for one measured value. */
enum Grade {
  BONUS(0, "bonus"),
  FULL_CREDIT(1, "full credit"),
  PARTIAL_CREDIT(2, "partial credit"),
  NO_CREDIT(3, "no credit");

  private final int number;
  private final String words;

  Grade(int number, String words) {
    this.number = number;
    this.words = words;
  }

  /** The number that the course prints for the grade. */
  int number() {
    return number;
  }

  String words() {
    return words;
  }
}
