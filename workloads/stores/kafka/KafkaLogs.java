import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/**
 * A client program for the workload {@code kafka}: {@code KafkaLogs BROKERS ACKS}, or {@code
 * KafkaLogs BROKERS create}. A log consists of the records with one key in a partition.
 */
public final class KafkaLogs {
  private static final String TOPIC = "minos";
  private static final int PARTITIONS = 3;
  private static final Duration LIMIT = Duration.ofSeconds(2);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final KafkaProducer<Long, Long> producer;
  private final KafkaConsumer<Long, Long> consumer;

  private KafkaLogs(String brokers, String acks) {
    Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", brokers, "acks", acks));
    settings.putAll(Map.of("enable.idempotence", false, "retries", 0, "linger.ms", 0));
    settings.putAll(Map.of("max.block.ms", 1000, "fetch.max.wait.ms", 10));
    settings.putAll(Map.of("request.timeout.ms", 1500, "delivery.timeout.ms", 1500));
    producer = new KafkaProducer<>(settings, new LongSerializer(), new LongSerializer());
    consumer = new KafkaConsumer<>(settings, new LongDeserializer(), new LongDeserializer());
  }

  public static void main(String[] arguments) throws Exception {
    if (arguments[1].equals("create")) {
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", arguments[0]))) {
        NewTopic topic = new NewTopic(TOPIC, PARTITIONS, (short) 3);
        admin.createTopics(List.of(topic.configs(Map.of("min.insync.replicas", "2")))).all().get();
      }
      return;
    }
    KafkaLogs logs = new KafkaLogs(arguments[0], arguments[1]);
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      System.out.println(logs.perform(JSON.readTree(line)));
    }
  }

  private JsonNode perform(JsonNode request) {
    ObjectNode result = JSON.createObjectNode().put("id", request.get("id").asLong());
    JsonNode value = request.get("value");
    try {
      return request.get("f").asText().equals("send")
          ? result.put("type", "ok").put("value", send(value.get(0).asLong(), value.get(1).asLong()))
          : result.put("type", "ok").set("value", poll(value));
    } catch (Exception e) {
      return result.put("type", "info").put("error", e.toString());
    }
  }

  private long send(long log, long message) throws Exception {
    return producer
        .send(new ProducerRecord<>(TOPIC, partition(log).partition(), log, message))
        .get(LIMIT.toMillis(), TimeUnit.MILLISECONDS)
        .offset();
  }

  /** Reads each partition to its end, since an answer without messages means that there are none. */
  private JsonNode poll(JsonNode offsets) throws TimeoutException {
    Map<TopicPartition, Long> from = new HashMap<>();
    for (Map.Entry<String, JsonNode> log : offsets.properties()) {
      from.merge(partition(Long.parseLong(log.getKey())), log.getValue().asLong(), Math::min);
    }
    long deadline = System.nanoTime() + LIMIT.toNanos();
    consumer.assign(from.keySet());
    Map<TopicPartition, Long> ends = consumer.endOffsets(from.keySet(), LIMIT);
    from.forEach((partition, offset) -> consumer.seek(partition, Math.min(offset, ends.get(partition))));
    ObjectNode messages = JSON.createObjectNode();
    while (ends.keySet().stream().anyMatch(it -> consumer.position(it, LIMIT) < ends.get(it))) {
      if (System.nanoTime() > deadline) {
        throw new TimeoutException("no messages in time");
      }
      for (ConsumerRecord<Long, Long> record : consumer.poll(Duration.ofMillis(50))) {
        String log = record.key().toString();
        if (offsets.has(log) && record.offset() >= offsets.get(log).asLong()) {
          messages.withArrayProperty(log).addArray().add(record.offset()).add(record.value());
        }
      }
    }
    return messages;
  }

  private static TopicPartition partition(long log) {
    return new TopicPartition(TOPIC, (int) (log % PARTITIONS));
  }
}
