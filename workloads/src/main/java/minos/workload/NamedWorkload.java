package minos.workload;

import minos.run.Workload;

/** A built-in workload, which gives its name and its summary to the constructor. */
public abstract class NamedWorkload implements Workload {
  private final String name;
  private final String summary;

  protected NamedWorkload(String name, String summary) {
    this.name = name;
    this.summary = summary;
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public final String summary() {
    return summary;
  }
}
