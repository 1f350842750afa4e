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
 * <p>With a {@link #model()}, it tests an object in this JVM. The method calls the object from
 * several threads and records the calls in its {@link Minos} parameter. The calls are checked when
 * the method returns. The other settings are ignored.
 *
 * <p>Without a model, it tests a replicated store. For each seed, it runs a cluster, injects
 * faults, and checks the history. The settings match the options of {@code minos run}, and the
 * workload and system come from the class path. The method, which may be empty, is called after
 * each passing run.
 *
 * <p>Setting {@link #workload()} or {@link #faults()} to this annotation's default is the same as
 * omitting it, so your own store would still use its own default. To force such a value, pass it in
 * {@link #options()}.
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
   * against the working folder of the tests. If {@link #system()} is set, it is passed to that
   * system as {@code --program}.
   */
  String program() default "";

  /**
   * The name of a no-argument method in the test class that creates the store, once per seed. It
   * returns a {@link minos.testcontainers.ContainerStore} or any other {@link
   * minos.cluster.SystemUnderTest}.
   */
  String store() default "";

  String system() default StoreRun.DEFAULT_SYSTEM;

  /**
   * The name of the workload. With {@link #program()} or {@link #store()}, defaults to the store's
   * own workload.
   */
  String workload() default StoreRun.DEFAULT_WORKLOAD;

  /**
   * The faults to inject. With {@link #program()} or {@link #store()}, defaults to the store's own
   * faults, as in {@code minos run}.
   */
  String faults() default StoreRun.DEFAULT_FAULTS;

  /** The number of runs, with consecutive seeds. */
  int runs() default 1;

  long seed() default 1;

  /** The number of nodes; 0 for the default of the system. */
  int nodes() default 0;

  String time() default "10s";

  /**
   * Where the store runs: {@code sim}, {@code docker} or {@code process}. The default falls back to
   * the first supported world if the store cannot be simulated.
   */
  String in() default StoreRun.DEFAULT_WORLD;

  /**
   * How soon the store must serve clients after all faults are healed, such as {@code 30s}. Missing
   * this limit is a violation. Without a limit, a store that does not recover gets an unknown
   * verdict. Both fail the test.
   */
  String recovery() default "";

  /** Further options of {@code minos run}. */
  String[] options() default {};

  /** The folder for results. */
  String results() default "target/minos";
}
