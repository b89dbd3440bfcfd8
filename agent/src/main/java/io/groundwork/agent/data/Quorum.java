package io.groundwork.agent.data;

import java.util.Collection;
import java.util.function.Predicate;

/**
 * The arithmetic of a majority, for ZooKeeper, KRaft and etcd. Each of them has its own reader of
 * the voters, and its own way to change them.
 *
 * @param voters how many members have a vote, also those that are down
 */
public record Quorum(int voters) {
  public static Quorum of(Collection<?> voters) {
    return new Quorum(voters.size());
  }

  /** Checks whether the voters that pass a test are a majority of all voters. */
  public static <T> boolean hasMajority(Collection<T> voters, Predicate<? super T> counts) {
    return of(voters).isMajority(voters.stream().filter(counts).count());
  }

  /** Returns the smallest number of voters that is more than half of them. */
  public int majority() {
    return voters / 2 + 1;
  }

  public boolean isMajority(long members) {
    return members >= majority();
  }

  /** Returns how many voters may be down while the others are a majority. */
  public int spare() {
    return Math.max(0, voters - majority());
  }
}
