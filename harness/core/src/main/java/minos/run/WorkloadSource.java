package minos.run;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Provides several workloads. Implemented by Minos modules, and by systems under test that have
 * their own workloads.
 */
public interface WorkloadSource {
  List<Workload> providedWorkloads();

  /** The workloads of the modules on the class path, followed by the given user workloads. */
  static List<Workload> withBuiltIns(Iterable<Workload> others) {
    List<Workload> all = new ArrayList<>();
    ServiceLoader.load(WorkloadSource.class, WorkloadSource.class.getClassLoader())
        .forEach(source -> all.addAll(source.providedWorkloads()));
    others.forEach(all::add);
    return List.copyOf(all);
  }
}
