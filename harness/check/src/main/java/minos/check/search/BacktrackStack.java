package minos.check.search;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * The choice points of a depth-first search, each with its configuration (search state), its
 * position in the history, and its untried choices. A choice packs two ints into one long: a move
 * (see {@link #addChoice}) and the kind of its call. Calls that the model cannot tell apart have
 * the same kind.
 */
final class BacktrackStack {
  /** The move that lets a call of unknown outcome take effect. */
  static final int CRASHED = -1;

  /** The move that lets the next call return. */
  static final int RETURN = -2;

  /** Added to a move so that it is not negative when packed. */
  private static final int MOVE_BIAS = -RETURN;

  private final int wordsPerConfiguration;
  private long[] configurations = new long[16];
  private int[] positions = new int[16];

  /** For each choice point, the exclusive end index of its choices. */
  private int[] choiceEnds = new int[16];

  /** For each choice point, the next choice to try. */
  private int[] nextChoiceIndices = new int[16];

  private long[] choices = new long[64];
  private int size;

  /**
   * Creates an empty stack.
   *
   * @param wordsPerConfiguration the number of longs in a configuration
   */
  BacktrackStack(int wordsPerConfiguration) {
    this.wordsPerConfiguration = wordsPerConfiguration;
  }

  void push(long[] configuration, int position) {
    if (size == positions.length) {
      positions = Arrays.copyOf(positions, 2 * size);
      choiceEnds = Arrays.copyOf(choiceEnds, 2 * size);
      nextChoiceIndices = Arrays.copyOf(nextChoiceIndices, 2 * size);
    }
    if ((size + 1) * wordsPerConfiguration > configurations.length) {
      configurations =
          Arrays.copyOf(configurations, Math.multiplyExact(2, (size + 1) * wordsPerConfiguration));
    }
    System.arraycopy(
        configuration, 0, configurations, size * wordsPerConfiguration, wordsPerConfiguration);
    int begin = size == 0 ? 0 : choiceEnds[size - 1];
    positions[size] = position;
    choiceEnds[size] = begin;
    nextChoiceIndices[size++] = begin;
  }

  /**
   * Appends a choice to the current choice point.
   *
   * @param move an open call's index, {@link #CRASHED} or {@link #RETURN}
   */
  void addChoice(int kind, int move) {
    int end = choiceEnds[size - 1]++;
    if (end == choices.length) {
      choices = Arrays.copyOf(choices, 2 * end);
    }
    choices[end] = (long) kind << 32 | (move + MOVE_BIAS);
  }

  void addReturnChoice() {
    addChoice(/* kind= */ 0, RETURN);
  }

  /** Swaps the current point's first choice with a random later choice. */
  void randomizeFirst(SplittableRandom random) {
    int first = size == 1 ? 0 : choiceEnds[size - 2];
    int count = choiceEnds[size - 1] - first;
    if (count > 1) {
      int other = first + 1 + random.nextInt(count - 1);
      long choice = choices[first];
      choices[first] = choices[other];
      choices[other] = choice;
    }
  }

  int size() {
    return size;
  }

  static int kind(long choice) {
    return (int) (choice >>> 32);
  }

  static int move(long choice) {
    return (int) choice - MOVE_BIAS;
  }

  boolean isEmpty() {
    return size == 0;
  }

  boolean hasUntriedChoice() {
    return nextChoiceIndices[size - 1] < choiceEnds[size - 1];
  }

  long nextChoice() {
    return choices[nextChoiceIndices[size - 1]++];
  }

  void pop() {
    size--;
  }

  int topPosition() {
    return positions[size - 1];
  }

  void copyConfigurationTo(long[] target) {
    System.arraycopy(
        configurations, (size - 1) * wordsPerConfiguration, target, 0, wordsPerConfiguration);
  }

  long memoryBytes() {
    long ints = (long) positions.length + choiceEnds.length + nextChoiceIndices.length;
    long longs = (long) configurations.length + choices.length;
    return Integer.BYTES * ints + Long.BYTES * longs;
  }
}
