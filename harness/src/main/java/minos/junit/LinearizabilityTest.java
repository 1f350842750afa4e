package minos.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test that fails unless the recorded history is linearizable, repeated {@link #runs()} times.
 *
 * <p>With a {@link #model()}, it tests an object in this JVM: the method calls the object from
 * several threads and records the calls in its {@link Minos} parameter; they are checked when the
 * method returns. The other settings are for stores and have no effect.
 *
 * <p>Without a model, it tests a replicated store: runs a cluster, injects faults, and checks what
 * clients saw, once for each seed. Workload and system come from the class path, as for {@code
 * minos run}, whose options these are. The method is called after each run that passed; it may be
 * empty.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith({LinearizabilityExtension.class, MinosExtension.class})
public @interface LinearizabilityTest {
  /**
   * The model of the Java object to test, by its name in {@code minos list}: {@code register},
   * {@code counter}, {@code fifo-queue}. Empty to test a store.
   */
  String model() default "";

  /**
   * The description file of your own store, such as {@code minos.yaml}; a relative path is resolved
   * against the working folder of the tests. For other systems, the value of {@code --program}.
   */
  String program() default "";

  /**
   * The name of a method of the test class that has no parameters and returns the store: a {@link
   * minos.testcontainers.ContainerStore}, or any other {@link minos.cluster.SystemUnderTest}. It is
   * called once for each seed.
   */
  String store() default "";

  String system() default StoreRun.DEFAULT_SYSTEM;

  /**
   * The name of the workload. With {@link #program()} or {@link #store()}, the default value lets
   * the store choose.
   */
  String workload() default StoreRun.DEFAULT_WORKLOAD;

  /**
   * The faults to inject. With {@link #program()} or {@link #store()}, the default value lets the
   * store choose, as {@code minos run} without {@code --faults} does.
   */
  String faults() default StoreRun.DEFAULT_FAULTS;

  /** The number of runs, with consecutive seeds. */
  int runs() default 1;

  long seed() default 1;

  /** The number of nodes; 0 for the default of the system. */
  int nodes() default 0;

  String time() default "10s";

  /**
   * Where the store runs: {@code sim}, {@code docker} or {@code process}. With the default value, a
   * store that cannot be simulated runs in the first world that fits it.
   */
  String in() default StoreRun.DEFAULT_WORLD;

  /**
   * The time limit within which the store must serve clients again after all faults were healed,
   * such as {@code 30s}. Without it, a run whose store does not recover fails as unknown.
   */
  String recovery() default "";

  /** Further options of {@code minos run}. */
  String[] options() default {};

  /** The folder for results. */
  String results() default "target/minos";
}
