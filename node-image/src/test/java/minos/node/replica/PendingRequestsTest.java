package minos.node.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.kv.StateQuery;
import minos.node.replica.PendingRequests.PendingRequest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Pending requests")
@DisplayNameGeneration(ReplaceUnderscores.class)
class PendingRequestsTest {
  private final PendingRequests questions = new PendingRequests();
  private final List<ClientResponse> answers = new ArrayList<>();

  private PendingRequest question(long id) {
    return new PendingRequest(
        new ClientRequest.Read(id, new StateQuery.Get("x")), answers::add, Optional.empty());
  }

  private static ClientResponse noSpace(PendingRequest question) {
    return new ClientResponse.NoSpace(question.request().id());
  }

  @Test
  void have_numbers_of_their_own_whatever_their_clients_call_them() {
    PendingRequest one = question(7);
    PendingRequest other = question(7);

    long first = questions.add(one);
    long second = questions.add(other);

    assertEquals(2, questions.size());
    assertEquals(Optional.of(one), questions.find(first));
    assertEquals(Optional.of(other), questions.find(second));
  }

  @Test
  void are_answered_in_any_order_each_for_itself() {
    long first = questions.add(question(7));
    long second = questions.add(question(8));

    questions.answer(second, PendingRequestsTest::noSpace);
    questions.answer(first, PendingRequestsTest::noSpace);

    assertEquals(List.of(new ClientResponse.NoSpace(8), new ClientResponse.NoSpace(7)), answers);
  }

  @Test
  void are_no_longer_pending_once_they_are_answered() {
    long number = questions.add(question(7));

    questions.answer(number, PendingRequestsTest::noSpace);

    assertEquals(0, questions.size());
    assertEquals(Optional.empty(), questions.find(number));
  }

  @Test
  void are_never_answered_twice() {
    long number = questions.add(question(7));
    questions.answer(number, PendingRequestsTest::noSpace);

    IllegalStateException twice =
        assertThrows(
            IllegalStateException.class,
            () -> questions.answer(number, PendingRequestsTest::noSpace));

    assertEquals("second response to request " + number, twice.getMessage());
    assertEquals(1, answers.size());
  }

  @Test
  void never_get_the_number_of_an_answered_one() {
    long first = questions.add(question(7));
    questions.answer(first, PendingRequestsTest::noSpace);

    assertEquals(first + 1, questions.add(question(8)));
  }
}
