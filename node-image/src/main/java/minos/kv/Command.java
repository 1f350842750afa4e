package minos.kv;

/** A command in the log, which changes the replicated state. */
public sealed interface Command {

  /** Opens a session; the reply is {@link Reply.SessionOpened}. A retry opens another session. */
  record OpenSession() implements Command {}

  /**
   * A change that a client requests in its session.
   *
   * @param session the id from {@link Reply.SessionOpened}
   * @param sequence the sequence number, from 1; a repeated number is a retry and gets the first
   *     reply again
   * @param acknowledged the client has received all replies up to this number
   */
  record InSession(long session, long sequence, long acknowledged, Change change)
      implements Command {}

  /**
   * A change of one or more objects. Register changes are declared here, the other changes in the
   * class of their object. If the name belongs to an object of another kind, nothing is done and
   * the reply is {@link Reply.WrongKind}.
   */
  sealed interface Change
      permits StoredRegister.Change,
          StoredCounter.Add,
          StoredSet.Change,
          StoredList.Append,
          StoredQueue.Change,
          StoredLock.Change,
          ListTransaction {

    /** Sets the value; the reply is {@link Reply.Done}. */
    record Put(String key, String value) implements StoredRegister.Change {}

    /** Sets the value if the current one is as expected; the reply is {@link Reply.Swapped}. */
    record CompareAndSet(String key, String expected, String value)
        implements StoredRegister.Change {}

    /** Removes the key; the reply is {@link Reply.Done}, even if there was none. */
    record Delete(String key) implements StoredRegister.Change {}
  }
}
