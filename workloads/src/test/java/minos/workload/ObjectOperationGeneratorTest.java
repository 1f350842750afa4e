package minos.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generator.Next;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import minos.workload.ObjectWorkload.ReadsAfterWrites;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("What clients do")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ObjectOperationGeneratorTest {
  private static final Workload.Options OPTIONS = new Workload.Options(2, 5, 31);

  @Test
  void reads_a_list_the_more_rarely_the_longer_it_is_and_never_appends_a_value_twice() {
    List<Invocation> all =
        GeneratedOps.first(4_000, 1, ObjectWorkloads.LIST_APPEND.generator(OPTIONS));
    long early = all.stream().limit(100).filter(ObjectOperationGeneratorTest::isRead).count();
    long late = all.stream().skip(3_000).filter(ObjectOperationGeneratorTest::isRead).count();
    List<?> values = all.stream().filter(each -> !isRead(each)).map(Invocation::value).toList();

    assertTrue(early > 25, early + " of the first 100");
    assertTrue(late > 0 && late < 40, late + " of the last 1000");
    assertEquals(values.size(), values.stream().distinct().count());
  }

  @Test
  void replaces_an_object_that_has_grown_long() {
    Generator load = ObjectWorkloads.SET.generator(OPTIONS);
    Map<Object, Integer> adds = new TreeMap<>();
    for (int i = 0; i < 5 * ObjectOperationGenerator.CHANGES_MAX; i++) {
      Next.Invoke next = (Next.Invoke) load.next(new Generator.Context(0, 0));
      if (!isRead(next.invocation())) {
        adds.merge(key(next.invocation()), 1, Integer::sum);
      }
      load = next.rest();
    }

    List<Object> objects = List.copyOf(adds.keySet());
    assertTrue(objects.size() >= 4, objects::toString);
    assertEquals(ObjectOperationGenerator.CHANGES_MAX, (long) adds.getOrDefault(0L, 0));
    assertTrue(
        adds.values().stream().allMatch(count -> count <= ObjectOperationGenerator.CHANGES_MAX),
        adds::toString);
  }

  @Test
  void lets_others_read_what_was_just_changed_and_again_at_the_end() {
    Workload.Options options =
        new Workload.Options(
            2,
            5,
            31,
            OPTIONS.isolation(),
            new WorkloadSettings(Map.of(ReadsAfterWrites.SETTING, "3")));
    Generator load = ObjectWorkloads.REGISTER.generator(options);
    Next.Invoke first = (Next.Invoke) load.next(new Generator.Context(0, 1));
    Invocation read = new Invocation("read", 1L, null);

    assertEquals(List.of(read, read, read), first.rest().after(new Invocation("write", 1L, 7L)));
    assertEquals(List.of(), first.rest().after(read), "no read follows a read");
    assertEquals(
        List.of(0L, 0L, 0L, 0L, 1L, 1L, 1L, 1L),
        GeneratedOps.first(100, 0, ObjectWorkloads.REGISTER.finalGenerator(options)).stream()
            .map(Invocation::key)
            .toList());
  }

  @Test
  void keeps_counters_however_high_they_are() {
    List<Invocation> all =
        GeneratedOps.first(10_000, 1, ObjectWorkloads.COUNTER.generator(OPTIONS));

    assertEquals(2, all.stream().map(Invocation::key).distinct().count());
  }

  @Test
  void compares_with_what_the_register_was_last_asked_to_hold() {
    Map<Object, Object> latest = new HashMap<>();
    int compared = 0;

    for (Invocation each :
        GeneratedOps.first(1_000, 1, ObjectWorkloads.CAS_REGISTER.generator(OPTIONS))) {
      if (each.f().equals("cas")) {
        List<?> cas = (List<?>) Objects.requireNonNull(each.value());
        assertEquals(latest.get(each.key()), cas.getFirst());
        latest.put(Objects.requireNonNull(each.key()), cas.getLast());
        compared++;
      } else if (each.f().equals("write")) {
        latest.put(Objects.requireNonNull(each.key()), Objects.requireNonNull(each.value()));
      }
    }

    assertTrue(compared > 300, compared + " compared");
  }

  @Test
  void drains_every_queue_at_the_end() {
    List<Invocation> last =
        GeneratedOps.first(1_000, 1, QueueWorkload.QUEUES.finalGenerator(OPTIONS));

    assertEquals(120, last.size());
    assertTrue(last.stream().allMatch(each -> each.f().equals("dequeue")));
    assertEquals(2, last.stream().map(Invocation::key).distinct().count());
  }

  @Test
  void gives_back_the_lock_that_it_was_last_asked_to_take_or_any() {
    Map<Object, Object> taken = new HashMap<>();
    int own = 0;
    int other = 0;

    for (Invocation each :
        GeneratedOps.first(3_000, 5, 0, ObjectWorkloads.LOCK.generator(OPTIONS))) {
      Object owner = each.extra().getOrDefault("owner", "nobody");
      if (each.f().equals("acquire")) {
        assertEquals(
            Optional.empty(), Optional.ofNullable(taken.put(owner, key(each))), "takes one only");
      } else if (each.f().equals("release")) {
        if (Objects.equals(taken.remove(owner), key(each))) {
          own++;
        } else {
          other++;
        }
      }
    }

    assertTrue(own > 6 * other && other > 50, own + " own, " + other + " other");
  }

  @Test
  void keeps_the_owner_of_locks_when_a_process_comes_back_under_another_number() {
    Object first =
        GeneratedOps.first(20, 3, ObjectWorkloads.LOCK.generator(OPTIONS))
            .getFirst()
            .extra()
            .get("owner");
    Object later =
        GeneratedOps.first(20, 13, ObjectWorkloads.LOCK.generator(OPTIONS))
            .getFirst()
            .extra()
            .get("owner");

    assertEquals(first, later);
  }

  @Test
  void ends_with_an_acquire_of_unused_locks_where_locks_cannot_be_read() {
    MutexWorkload mutex = new MutexWorkload();

    List<Invocation> load = GeneratedOps.first(1_000, 5, 0, mutex.generator(OPTIONS));
    List<Invocation> last = GeneratedOps.first(1_000, 1, mutex.finalGenerator(OPTIONS));

    assertTrue(load.stream().noneMatch(ObjectOperationGeneratorTest::isRead));
    assertEquals(
        List.of("acquire 2", "acquire 3"),
        last.stream().map(each -> each.f() + " " + each.key()).toList());
    assertEquals(1_000_002L, mutex.nextAttempt(last.getFirst()).key());
  }

  private static boolean isRead(Invocation invocation) {
    return invocation.f().equals("read");
  }

  private static Object key(Invocation invocation) {
    return Objects.requireNonNull(invocation.key());
  }
}
