package minos.cli.options;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import minos.cli.BadArguments;
import minos.cluster.World;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --hosts}. */
public final class HostsOption {
  /** A destination of ssh, which must not look like an option, and perhaps an address. */
  private static final Pattern HOST = Pattern.compile("\\w[\\w.@-]*(=\\d{1,3}(\\.\\d{1,3}){3})?");

  @Option(
      names = "--hosts",
      paramLabel = "HOST",
      split = ",",
      description =
          "Machines for the nodes, as ssh names them; implies --in ssh. HOST=10.0.0.1 gives the"
              + " address at which the others reach one.")
  private List<String> hosts = new ArrayList<>();

  public boolean isSet() {
    return !hosts.isEmpty();
  }

  public int count() {
    return hosts.size();
  }

  /** The machines, each of which is well-formed and named once. */
  public List<String> all() throws BadArguments {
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
    return List.copyOf(hosts);
  }

  /** The world that the user chose by this option or by {@code --in}. */
  public @Nullable World world(@Nullable World named) {
    return named == null && isSet() ? World.SSH : named;
  }

  /** The machines for a cluster; none in other worlds. */
  public List<String> of(World world, int nodes) throws BadArguments {
    if (!world.needsHosts()) {
      BadArguments.unless(!isSet(), "--hosts does not apply in " + world.label() + "; drop --in");
      return List.of();
    }
    BadArguments.unless(isSet(), "--in ssh needs machines; add --hosts n1,n2,n3");
    BadArguments.unless(
        nodes <= count(), "--hosts: %d nodes need %1$d machines, not %d".formatted(nodes, count()));
    return all().subList(0, nodes);
  }
}
