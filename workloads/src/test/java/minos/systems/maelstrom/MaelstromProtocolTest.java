package minos.systems.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import minos.process.message.MessageProtocol.Interpretation;
import minos.workload.maelstrom.BroadcastTopology;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

@DisplayName("Maelstrom's protocol")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MaelstromProtocolTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String INIT_OK =
      "{'src':'n1','dest':'c0','body':{'type':'init_ok','in_reply_to':1}}";

  @Test
  void tells_a_program_first_who_it_is() throws Exception {
    assertEquals(
        json("{'id':0,'src':'c0','dest':'n1','body':{'type':'init','msg_id':1,'node_id':'n1',"
                + "'node_ids':['n1','n2','n3']}}")
            .toString(),
        protocol("echo").firstMessage("n1").orElseThrow().toString());
  }

  @Test
  void has_a_program_ready_once_it_has_answered() throws Exception {
    assertEquals(new Interpretation.Ready(), begun("echo").interpret("n1", json(INIT_OK)));
  }

  @Test
  void tells_a_program_that_broadcasts_of_its_neighbours_too() throws Exception {
    MaelstromProtocol dialect = begun("broadcast");

    Interpretation.Reply talk =
        assertInstanceOf(Interpretation.Reply.class, dialect.interpret("n1", json(INIT_OK)));
    assertEquals(
        json("{'n1':['n2','n3'],'n2':['n1'],'n3':['n1']}"),
        talk.answer().path("body").path("topology"));
    assertEquals(
        new Interpretation.Ready(),
        dialect.interpret("n1", json(INIT_OK.replace("init_ok", "topology_ok"))));
  }

  @ParameterizedTest
  @CsvSource({"n2", "n1", "lin-kv", "seq-kv", "lww-kv", "lin-tso"})
  void brings_what_nodes_write_to_nodes_and_services(String target) throws Exception {
    assertEquals(
        new Interpretation.Forward(List.of(target)),
        begun("echo")
            .interpret("n1", json("{'src':'n1','dest':'" + target + "','body':{'any':'thing'}}")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'dest':'n2','body':{}}                | sent a message without the text field 'src'",
        "{'src':'n1','body':{}}                 | sent a message without the text field 'dest'",
        "{'src':'n9','dest':'n1','body':{}}     | sent a message in the name of unknown node n9",
        "{'src':'n1','dest':'n2','body':7}      | sent a message whose 'body' is not an object",
        "{'src':'n1','dest':'n9','body':{}}     | sent a message to unknown node n9",
        "{'src':'n1','dest':'c0','body':{'type':'error','in_reply_to':1}}"
            + " | answered init with 'error'",
      })
  void has_no_meaning_for(String message, String why) throws Exception {
    assertEquals(new Interpretation.Invalid(why), begun("echo").interpret("n1", json(message)));
  }

  @Test
  void gives_each_message_of_a_node_an_id_and_leaves_its_sender() throws Exception {
    ObjectNode message = json("{'src':'n2','dest':'n3','body':{}}");

    Interpretation forwarded = begun("echo").interpret("n1", message);

    assertEquals(new Interpretation.Forward(List.of("n3")), forwarded);
    assertEquals("n2", message.path("src").asString());
    assertEquals(1, message.path("id").asInt(), "after the one that began it");
  }

  @Test
  void ignores_that_a_program_answers_the_first_message_again() throws Exception {
    MaelstromProtocol protocol = begun("echo");
    Interpretation unused = protocol.interpret("n1", json(INIT_OK));

    assertEquals(new Interpretation.Forward(List.of()), protocol.interpret("n1", json(INIT_OK)));
  }

  @Test
  void brings_a_program_that_has_not_answered_yet_only_what_services_reply() throws Exception {
    MaelstromProtocol protocol = begun("echo");

    assertTrue(protocol.canDeliverBeforeReady(json("{'src':'seq-kv','dest':'n1'}")));
    assertFalse(protocol.canDeliverBeforeReady(json("{'src':'n2','dest':'n1'}")));
  }

  private static MaelstromProtocol protocol(String workload) {
    return new MaelstromProtocol(
        List.of("n1", "n2", "n3"), new WorkloadRpcTranslator(workload), BroadcastTopology.GRID, 1);
  }

  /** That has sent n1 its first message. */
  private static MaelstromProtocol begun(String workload) {
    MaelstromProtocol protocol = protocol(workload);
    Optional<ObjectNode> unused = protocol.firstMessage("n1");
    return protocol;
  }

  private static ObjectNode json(String text) {
    return (ObjectNode) JSON.readTree(text.replace('\'', '"'));
  }
}
