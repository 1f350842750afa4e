package minos.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The store of etcd")
@DisplayNameGeneration(ReplaceUnderscores.class)
class EtcdStoreTest {
  private static final EtcdStore ETCD = new EtcdStore();

  @Test
  void changes_a_key_only_if_it_has_the_expected_revision() {
    EtcdStore.State two = txn(ETCD.initial(), List.of("x", "revision", 0L), true, 2).orElseThrow();

    assertEquals(Optional.empty(), txn(two, List.of("x", "revision", 0L), true, 3));
    assertEquals(Optional.of(two), txn(two, List.of("x", "revision", 0L), false, 2));
    assertEquals(3, txn(two, List.of("x", "revision", 2L), true, 3).orElseThrow().revision());
  }

  @Test
  void removes_the_keys_of_a_lease_with_it() {
    EtcdStore.State granted = ETCD.step(ETCD.initial(), ok("grant", 7L, 1L)).orElseThrow();
    Map<String, Object> put = Map.of("then", List.of(List.of("put", "x", "a", 7L)));
    EtcdStore.State leased =
        ETCD.step(granted, ok("txn", put, Map.of("revision", 2L))).orElseThrow();

    assertEquals(1, leased.entries().size());
    assertEquals(Map.of(), ETCD.step(leased, ok("revoke", 7L, 3L)).orElseThrow().entries());
  }

  @Test
  void checks_only_what_a_result_tells() {
    EtcdStore.State one = txn(ETCD.initial(), List.of("x", "revision", 0L), true, 2).orElseThrow();
    Map<String, Object> read = Map.of("key", "x");

    assertEquals(Optional.of(one), ETCD.step(one, new Call("range", read, true, null)));
    assertEquals(Optional.of(one), ETCD.step(one, ok("range", read, Map.of("revision", 2L))));
    assertEquals(
        Optional.of(one), ETCD.step(one, ok("range", read, found(List.of(List.of("x", "a"))))));
    assertEquals(
        Optional.empty(), ETCD.step(one, ok("range", read, found(List.of(List.of("x", "b"))))));
    assertEquals(Optional.empty(), ETCD.step(one, ok("range", read, found(List.of()))));
    assertEquals(Optional.empty(), ETCD.step(one, ok("range", read, Map.of("count", 0L))));
  }

  @Test
  void keeps_keys_without_a_lease_when_leases_end() {
    EtcdStore.State one = txn(ETCD.initial(), List.of("x", "revision", 0L), true, 2).orElseThrow();

    assertEquals(Optional.of(one), ETCD.step(one, ok("revoke", 0L, 2L)));
  }

  @Test
  void takes_a_limit_of_zero_for_none() {
    EtcdStore.State one = txn(ETCD.initial(), List.of("x", "revision", 0L), true, 2).orElseThrow();
    Map<String, Object> read = Map.of("from", "a", "limit", 0L);

    assertEquals(
        Optional.of(one), ETCD.step(one, ok("range", read, found(List.of(List.of("x", "a"))))));
    assertEquals(Optional.empty(), ETCD.step(one, ok("range", read, found(List.of()))));
  }

  @Test
  void takes_the_form_of_a_result_for_its_branch_if_nothing_else_tells() {
    EtcdStore.State one = txn(ETCD.initial(), List.of("x", "revision", 0L), true, 2).orElseThrow();
    Call readIfAbsent =
        ok(
            "txn",
            Map.of(
                "if", List.of(List.of("x", "version", 0L)),
                "then", List.of(List.of("range", Map.of("key", "x"))),
                "else", List.of(List.of("delete", "x"))),
            Map.of("results", List.of(found(List.of()))));

    assertEquals(Optional.of(ETCD.initial()), ETCD.step(ETCD.initial(), readIfAbsent));
    assertEquals(Optional.empty(), ETCD.step(one, readIfAbsent));
  }

  @Test
  void cannot_check_a_result_of_another_shape() {
    assertFalse(EtcdCalls.isFullyCheckable(ok("txn", Map.of(), List.of(1L))));
    assertFalse(EtcdCalls.isFullyCheckable(ok("txn", Map.of(), Map.of("results", 1L))));
    assertFalse(EtcdCalls.isFullyCheckable(ok("range", Map.of(), 1L)));
    assertTrue(EtcdCalls.isFullyCheckable(ok("txn", Map.of(), Map.of("revision", 2L))));
  }

  private static Map<String, Object> found(List<?> entries) {
    return Map.of("found", entries);
  }

  private static Optional<EtcdStore.State> txn(
      EtcdStore.State state, List<Object> condition, boolean succeeded, long revision) {
    Map<String, Object> txn =
        Map.of("if", List.of(condition), "then", List.of(List.of("put", "x", "a")));
    return ETCD.step(state, ok("txn", txn, Map.of("revision", revision, "succeeded", succeeded)));
  }

  private static Call ok(String f, Object argument, Object result) {
    return new Call(f, argument, true, result);
  }
}
