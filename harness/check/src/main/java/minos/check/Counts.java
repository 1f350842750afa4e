package minos.check;

import java.util.Collection;

/** Numbers of operations by outcome. */
public record Counts(long invoked, long ok, long fail, long info) {
  public static Counts total(Collection<Counts> all) {
    return all.stream()
        .reduce(
            new Counts(0, 0, 0, 0),
            (a, b) ->
                new Counts(a.invoked + b.invoked, a.ok + b.ok, a.fail + b.fail, a.info + b.info));
  }
}
