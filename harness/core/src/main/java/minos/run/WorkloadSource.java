package minos.run;

import java.util.List;

/** A system under test that brings workloads of its own. */
public interface WorkloadSource {
  List<Workload> ownWorkloads();
}
