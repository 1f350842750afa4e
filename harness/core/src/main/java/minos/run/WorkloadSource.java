package minos.run;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** Brings several workloads: a system under test with its own, or a module of Minos. */
public interface WorkloadSource {
  List<Workload> ownWorkloads();

  /** The workloads of the modules on the class path, and then these of the user. */
  static List<Workload> builtInAnd(Iterable<Workload> others) {
    List<Workload> all = new ArrayList<>();
    ServiceLoader.load(WorkloadSource.class, WorkloadSource.class.getClassLoader())
        .forEach(source -> all.addAll(source.ownWorkloads()));
    others.forEach(all::add);
    return List.copyOf(all);
  }
}
