package minos.kv;

/** A command in the log, which changes the replicated state. */
public sealed interface Command {

  /** Opens a session; the reply is {@link Reply.SessionOpened}. A retry opens a second session. */
  record OpenSession() implements Command {}

  /**
   * A change within a client session.
   *
   * @param session the id from {@link Reply.SessionOpened}
   * @param sequence the sequence number, from 1; a retry reuses it and gets the cached reply
   * @param acknowledged the sequence number up to which the client has all replies
   */
  record InSession(long session, long sequence, long acknowledged, Change change)
      implements Command {}

  /**
   * A write to one or more named objects. Register writes are declared here; the others are in
   * classes such as {@link StoredSet}. A write to an object of the wrong kind does nothing and
   * returns {@link Reply.WrongKind}.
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

    /** Removes the key; the reply is {@link Reply.Done}, even if the key was absent. */
    record Delete(String key) implements StoredRegister.Change {}
  }
}
