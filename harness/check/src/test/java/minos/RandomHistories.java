package minos;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;

/**
 * Tests that compare algorithms on random histories: a tenth of them in each {@code mvn verify},
 * all with {@code -Plong,nightly}, as many as you like with {@code -Dhistories=1000000}.
 */
@NullMarked
@Tag("random")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface RandomHistories {
  /** Chooses the number of histories. */
  final class Count {
    private Count() {}

    /**
     * @param all the number with {@code -Plong,nightly}
     */
    public static int of(int all) {
      return Integer.getInteger("histories", Boolean.getBoolean("minos.long") ? all : all / 10);
    }
  }
}
