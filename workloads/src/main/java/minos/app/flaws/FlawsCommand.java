package minos.app.flaws;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.raft.flaw.Flaw;
import minos.raft.flaw.Flaw.Card;
import minos.raft.flaw.Flaws;
import minos.text.ClosestMatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos flaws}: prints the description ({@link Card}) of each bug that can be planted. */
@Command(
    name = "flaws",
    header = "List the known Raft bugs that run --flaw can plant.",
    description = {
      "",
      "For each bug: the property it breaks, a real occurrence, and the events that expose it.",
      ""
    },
    mixinStandardHelpOptions = true,
    footer = {"  minos flaws", "  minos flaws RD01", "  minos flaws --json"})
public final class FlawsCommand implements Callable<Integer> {
  private final Console console;

  @Parameters(
      arity = "0..*",
      paramLabel = "ID",
      description = "Flaws to show in detail (default: a summary of all).")
  private List<String> ids = new ArrayList<>();

  @Option(names = "--json", description = "Print a JSON array with one object per flaw.")
  private boolean json;

  public FlawsCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws BadArguments {
    List<Card> cards = selectedCards();
    if (json) {
      console.say(FlawText.json(cards));
    } else if (ids.isEmpty()) {
      FlawText.catalogue(cards, console.columns()).forEach(console::say);
    } else {
      cards.forEach(card -> FlawText.details(card, console.columns()).forEach(console::say));
    }
    return ExitCode.VALID;
  }

  private List<Card> selectedCards() throws BadArguments {
    List<Card> all =
        Flaws.all().stream().map(Flaw::card).sorted(Comparator.comparing(Card::id)).toList();
    if (ids.isEmpty()) {
      return all;
    }
    List<String> knownIds = all.stream().map(Card::id).toList();
    List<Card> selectedCards = new ArrayList<>();
    for (String id : ids) {
      selectedCards.add(
          Flaws.byId(id.toUpperCase(Locale.ROOT))
              .orElseThrow(
                  () -> new BadArguments(ClosestMatch.unknownMessage("flaw", id, knownIds)))
              .card());
    }
    return selectedCards;
  }
}
