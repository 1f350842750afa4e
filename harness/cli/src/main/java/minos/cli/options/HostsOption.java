package minos.cli.options;

import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import minos.cli.BadArguments;
import minos.cluster.World;
import minos.run.RunDescription;
import minos.run.RunOptions;

/** Checks the value of {@code --hosts}. */
public final class HostsOption {
  /**
   * An ssh destination with an optional address: {@code admin@db1=10.0.0.1}. It must not start with
   * a dash, which ssh would take for an option.
   */
  private static final Pattern HOST = Pattern.compile("\\w[\\w.@-]*(=\\d{1,3}(\\.\\d{1,3}){3})?");

  private HostsOption() {}

  /** Returns all hosts, after checking that each is well-formed and listed once. */
  public static List<String> validated(RunDescription options) throws BadArguments {
    List<String> hosts = options.get(RunOptions.HOSTS);
    for (String host : hosts) {
      BadArguments.unless(
          HOST.matcher(host).matches(),
          "--hosts: '"
              + host
              + "' is not a machine such as db1, admin@db1 or db1=10.0.0.1; ports and keys belong"
              + " in ~/.ssh/config");
      BadArguments.unless(
          Collections.frequency(hosts, host) == 1,
          "--hosts: " + host + " is listed twice; each node needs a machine of its own");
    }
    return hosts;
  }

  /** Returns one host for each node; none if the world needs no hosts. */
  public static List<String> forNodes(RunDescription options, World world, int nodes)
      throws BadArguments {
    int hostCount = options.get(RunOptions.HOSTS).size();
    if (!world.needsHosts()) {
      BadArguments.unless(
          hostCount == 0, "--hosts does not apply in " + world.label() + "; drop --in");
      return List.of();
    }
    BadArguments.unless(hostCount > 0, "--in ssh needs machines; add --hosts n1,n2,n3");
    BadArguments.unless(
        nodes <= hostCount,
        "--hosts: %d nodes need %d machines, not %d".formatted(nodes, nodes, hostCount));
    return List.copyOf(validated(options).subList(0, nodes));
  }
}
