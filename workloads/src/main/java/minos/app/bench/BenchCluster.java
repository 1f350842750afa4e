package minos.app.bench;

import java.io.IOException;

/** A running cluster whose speed is measured. */
interface BenchCluster {
  String name();

  /**
   * @throws IOException with a one-line message
   */
  BenchResult measure(BenchLoad load) throws IOException;
}
