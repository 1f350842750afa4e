package minos.app.flaws;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.json.JsonTrees;
import minos.raft.flaw.Flaw;
import minos.raft.flaw.Flaw.Card;
import minos.raft.flaw.Flaws;
import minos.raft.flaw.ViolatedProperty;
import minos.report.WordWrap;
import minos.text.ClosestMatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;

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
    return List.copyOf(selectedCards);
  }

  /**
   * Prints the catalogue of flaws, the reference store's deliberate bugs, as text or JSON. A {@link
   * Card} describes one flaw.
   */
  private static final class FlawText {
    private static final String CARD_INDENT = " ".repeat(8);
    private static final int ID_WIDTH = 6;
    private static final int LABEL_WIDTH = 12;

    private FlawText() {}

    /** Formats three lines for each flaw, grouped by the property that it breaks. */
    static List<String> catalogue(List<Card> cards, int columns) {
      List<String> lines = new ArrayList<>();
      for (ViolatedProperty property : ViolatedProperty.values()) {
        List<Card> group = cards.stream().filter(card -> card.breaks() == property).toList();
        if (!group.isEmpty()) {
          lines.add(name(property) + ": " + meaning(property));
          group.forEach(card -> lines.addAll(summary(card, columns)));
          lines.add("");
        }
      }
      lines.add(cards.size() + " flaws. Details: minos flaws ID. Plant one: minos run --flaw ID");
      return lines;
    }

    private static List<String> summary(Card card, int columns) {
      List<String> lines = new ArrayList<>();
      lines.addAll(WordWrap.hanging("  " + pad(card.id(), ID_WIDTH), card.title(), columns));
      lines.addAll(WordWrap.hanging(CARD_INDENT + "when:   ", card.schedule(), columns));
      lines.addAll(WordWrap.hanging(CARD_INDENT + "source: ", card.citation(), columns));
      return lines;
    }

    /** Formats all details of a flaw, with a command that shows its effect. */
    static List<String> details(Card card, int columns) {
      List<String> lines = new ArrayList<>();
      lines.addAll(WordWrap.hanging(card.id() + "  ", card.title(), columns));
      lines.addAll(
          WordWrap.hanging(
              label("breaks"), name(card.breaks()) + " (" + meaning(card.breaks()) + ")", columns));
      lines.addAll(WordWrap.hanging(label("seen in"), card.citation(), columns));
      lines.addAll(WordWrap.hanging(label("shows when"), card.schedule(), columns));
      lines.add(label("see it") + ReproductionCommandFinder.command(card.id()));
      lines.add(label("") + "(" + ReproductionCommandFinder.remark(card.id()) + ")");
      lines.add("");
      return lines;
    }

    static String json(List<Card> cards) {
      ArrayNode array = JsonTrees.JSON.createArrayNode();
      for (Card card : cards) {
        array
            .addObject()
            .put("id", card.id())
            .put("title", card.title())
            .put("breaks", card.breaks().name().toLowerCase(Locale.ROOT))
            .put("citation", card.citation())
            .put("schedule", card.schedule());
      }
      return array.toPrettyString();
    }

    private static String label(String text) {
      return "  " + pad(text, LABEL_WIDTH);
    }

    private static String pad(String text, int width) {
      return text + " ".repeat(Math.max(1, width - text.length()));
    }

    private static String name(ViolatedProperty property) {
      return property.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String meaning(ViolatedProperty property) {
      return switch (property) {
        case ELECTION_SAFETY -> "at most one leader per term";
        case LEADER_APPEND_ONLY -> "a leader never overwrites or deletes its own entries";
        case LOG_MATCHING -> "if two logs agree on an entry, they agree on all entries before it";
        case LEADER_COMPLETENESS -> "the log of every later leader has all committed entries";
        case STATE_MACHINE_SAFETY -> "no two servers apply different commands at one index";
        case DURABILITY -> "acknowledged writes survive crashes and restarts";
        case LINEARIZABILITY -> "every read sees all writes acknowledged before it began";
        case EXACTLY_ONCE -> "a retried command takes effect once";
        case LIVENESS -> "clients are served again once a majority is connected";
      };
    }
  }
}
