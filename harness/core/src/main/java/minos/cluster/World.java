package minos.cluster;

import java.util.Set;
import minos.text.Labelled;

/**
 * Where nodes run. When Minos chooses a world, it prefers the earlier constants. Callers should
 * query a world's properties instead of comparing constants.
 */
public enum World implements Labelled {
  /** Nodes run as processes in containers, in real time. */
  DOCKER("a Docker engine answers", Property.IMAGES, Property.OUTLIVES_MINOS, Property.JOURNAL),
  /** Nodes are simulated in one thread, in virtual time, with all randomness from one seed. */
  SIM("simulated nodes", Property.VIRTUAL_TIME),
  /** Nodes run as plain processes on this machine, on a network that Minos provides. */
  PROCESS("processes on this machine", Property.RELAYED_MESSAGES),
  /** Nodes are running already; Minos only connects to them. */
  ATTACH("servers that are running", Property.OUTLIVES_MINOS),
  /** Nodes run on machines that Minos reaches by ssh. */
  SSH("machines", Property.OUTLIVES_MINOS, Property.REMOTE, Property.NAMED_HOSTS),
  /** Nodes run in pods of kubectl's current cluster. */
  KUBERNETES("pods", Property.IMAGES, Property.OUTLIVES_MINOS, Property.REMOTE);

  private enum Property {
    VIRTUAL_TIME,
    IMAGES,
    OUTLIVES_MINOS,
    JOURNAL,
    REMOTE,
    NAMED_HOSTS,
    RELAYED_MESSAGES
  }

  private final String summary;

  @SuppressWarnings("ImmutableEnumChecker") // made by Set.of
  private final Set<Property> properties;

  World(String summary, Property... properties) {
    this.summary = summary;
    this.properties = Set.of(properties);
  }

  /** A short reason, shown when this world is chosen by default. */
  public String summary() {
    return summary;
  }

  /** Whether time is simulated, so that a seed always gives the same run. */
  public boolean hasVirtualTime() {
    return properties.contains(Property.VIRTUAL_TIME);
  }

  /** Whether servers start from container images instead of commands. */
  public boolean runsImages() {
    return properties.contains(Property.IMAGES);
  }

  /** Whether faults outlive the Minos process, so that even an aborted run must heal them. */
  public boolean outlivesMinos() {
    return properties.contains(Property.OUTLIVES_MINOS);
  }

  /**
   * Whether the nodes are real programs that send their messages through Minos, which can delay and
   * record them.
   */
  public boolean relaysMessages() {
    return properties.contains(Property.RELAYED_MESSAGES);
  }

  /** Whether the next start of Minos heals the faults of a run that was killed. */
  public boolean keepsJournal() {
    return properties.contains(Property.JOURNAL);
  }

  /** Whether runs change other machines, so that Minos never chooses this world automatically. */
  public boolean isRemote() {
    return properties.contains(Property.REMOTE);
  }

  /** Whether the user names a machine for each node. */
  public boolean needsHosts() {
    return properties.contains(Property.NAMED_HOSTS);
  }
}
