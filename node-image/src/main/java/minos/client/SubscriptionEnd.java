package minos.client;

/** Why a server ends a subscription. */
public sealed interface SubscriptionEnd {
  /** The requested entries were compacted; the log now begins at {@code first}. */
  record Compacted(long first) implements SubscriptionEnd {}

  /** The subscriber did not read fast enough; it may resume at {@code next}. */
  record TooSlow(long next) implements SubscriptionEnd {}
}
