package minos.store.driver;

import java.util.List;
import minos.cluster.Client;
import minos.time.Time;

/** Opens clients for etcd, which share their connections. */
final class EtcdDriver implements StoreDriver {
  private final List<DriverSettings.Server> servers;
  private final EtcdGateway gateway;
  private final Time time;

  EtcdDriver(DriverSettings settings, Time time) {
    this.servers = settings.servers();
    this.gateway = new EtcdGateway(settings.user(), settings.password());
    this.time = time;
  }

  @Override
  public Client open(int process) {
    return new EtcdClient(gateway, servers, process, time);
  }

  @Override
  public void close() {
    gateway.close();
  }
}
