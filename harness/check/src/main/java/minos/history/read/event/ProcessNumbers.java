package minos.history.read.event;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Gives each client of a recorded history its own process number, also if the file has both names
 * and numbers, such as {@code "setup"} and {@code 0}.
 */
public final class ProcessNumbers {
  private final Map<Object, Integer> byClient = new HashMap<>();
  private final Set<Integer> used = new HashSet<>();

  /** Named clients are numbered in the order of their first appearance. */
  public int ofName(String name) {
    return byClient.computeIfAbsent(name, unused -> reserve(used.size()));
  }

  /** A numbered client keeps its number, unless another client already has it. */
  public int ofNumber(int number) {
    return byClient.computeIfAbsent(number, unused -> reserve(number));
  }

  private int reserve(int preferred) {
    int process = preferred;
    while (!used.add(process)) {
      process = HistoryAssembler.nextProcessNumber(process);
    }
    return process;
  }
}
