package minos.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A drawn world")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RandomSimSettingsTest {
  @Test
  void is_always_the_same_from_the_same_seed() {
    assertEquals(RandomSimSettings.fromSeed(7), RandomSimSettings.fromSeed(7));
  }

  @Test
  void is_mostly_another_one_from_another_seed() {
    assertTrue(
        LongStream.range(0, 100).mapToObj(RandomSimSettings::fromSeed).distinct().count() > 90);
  }

  @Test
  void leaves_every_trouble_out_now_and_then() {
    assertTrue(
        LongStream.range(0, 100)
            .mapToObj(RandomSimSettings::fromSeed)
            .anyMatch(w -> w.lossRate() == 0));
    assertTrue(
        LongStream.range(0, 100)
            .mapToObj(RandomSimSettings::fromSeed)
            .anyMatch(w -> w.lossRate() > 0.05));
    assertTrue(
        LongStream.range(0, 100)
            .mapToObj(RandomSimSettings::fromSeed)
            .anyMatch(w -> w.resetRate() == 0));
    assertTrue(
        LongStream.range(0, 100)
            .mapToObj(RandomSimSettings::fromSeed)
            .anyMatch(w -> w.powerLossRate() == 1));
  }

  @Test
  void has_every_bias_now_and_then() {
    for (ExtraDelayRule bias : ExtraDelayRule.values()) {
      assertTrue(
          LongStream.range(0, 100)
              .mapToObj(RandomSimSettings::fromSeed)
              .anyMatch(w -> w.extraDelay() == bias));
    }
  }
}
