package minos.check.linear;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import minos.model.Access;
import minos.model.Call;
import minos.model.Model;

/**
 * A user's model with a number and a switch. It says what reads and writes of the number find and
 * leave, which is only a part of the state, and nothing about {@code toggle}, which returns whether
 * the switch is on.
 */
final class SwitchModel implements Model<SwitchModel.State> {

  /**
   * @param number the last written number
   * @param isOn whether the switch is on
   */
  record State(long number, boolean isOn) {}

  static ModelUnderTest<State> subject() {
    return new ModelUnderTest<>(
        "a model of one's own",
        new SwitchModel(),
        List.of("read", "write", "write", "toggle"),
        (f, fresh, random) -> f.equals("write") ? (Object) (long) random.nextInt(3) : null,
        (f, argument, state) ->
            switch (f) {
              case "read" -> state.number();
              case "toggle" -> !state.isOn();
              default -> argument;
            },
        (f, truth, random) ->
            switch (f) {
              case "read" -> (Object) (long) random.nextInt(3);
              case "toggle" -> random.nextBoolean();
              default -> truth;
            });
  }

  @Override
  public String name() {
    return "switch";
  }

  @Override
  public State initial() {
    return new State(0, false);
  }

  @Override
  public Optional<State> step(State state, Call call) {
    return switch (call.f()) {
      case "read" ->
          call.known() && !Objects.equals(call.result(), state.number())
              ? Optional.empty()
              : Optional.of(state);
      case "write" -> Optional.of(new State(written(call), state.isOn()));
      case "toggle" ->
          call.known() && Objects.equals(call.result(), state.isOn())
              ? Optional.empty()
              : Optional.of(new State(state.number(), !state.isOn()));
      default -> throw new IllegalArgumentException("switch has read, write and toggle");
    };
  }

  private static long written(Call call) {
    return call.argument() instanceof Long number ? number : 0;
  }

  @Override
  public Optional<Access> access(Call call) {
    return switch (call.f()) {
      case "read" ->
          Optional.of(call.known() ? new Access(true, call.result(), false, null) : Access.NONE);
      case "write" -> Optional.of(new Access(false, null, true, call.argument()));
      default -> Optional.empty();
    };
  }

  @Override
  public String describe(State state) {
    return state.toString();
  }
}
