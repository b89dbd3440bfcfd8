package io.groundwork.controller.component;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.Cidr;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One thing that a host's settings let some clients do, such as passing its firewall. The hosts
 * record the {@link #text}, so the words of a released one must not change.
 *
 * @param clients a network, an address, a name or {@link #EVERYBODY}
 * @param right completes "The clients may"
 * @param withdrawal returns the host without it
 */
public record Admission(String clients, String right, UnaryOperator<Host> withdrawal) {
  public static final String EVERYBODY = "everybody";

  public String text() {
    return clients + predicate();
  }

  /** Checks whether one of these texts gives the same right to at least these clients. */
  public boolean isAmong(List<String> texts) {
    String end = predicate();
    return texts.stream()
        .filter(text -> text.endsWith(end))
        .map(text -> text.substring(0, text.length() - end.length()))
        .anyMatch(others -> others.equals(EVERYBODY) || isWithin(others));
  }

  private String predicate() {
    return " may " + right.replaceAll("[\\p{Cntrl}\\v]", "?");
  }

  private boolean isWithin(String others) {
    try {
      Cidr own = Cidr.parse(clients);
      Cidr wider = Cidr.parse(others);
      return wider.prefix() <= own.prefix() && wider.overlaps(own);
    } catch (IllegalArgumentException e) {
      return others.equals(clients); // One of them is a name.
    }
  }
}
