package minos.app.flaws;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import minos.json.JsonTrees;
import minos.raft.flaw.Flaw.Card;
import minos.raft.flaw.ViolatedProperty;
import minos.report.WordWrap;

/**
 * Prints the catalogue of flaws, the reference store's deliberate bugs, as text or JSON. A {@link
 * Card} describes one flaw.
 */
final class FlawText {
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
