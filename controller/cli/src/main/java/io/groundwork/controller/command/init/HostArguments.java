package io.groundwork.controller.command.init;

import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.value.AddressSyntax;
import io.groundwork.inventory.value.NumberRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The machines that a user names for a new inventory: {@code root@10.0.0.11-13}, {@code
 * k[01-03].example.com}, single addresses or names.
 *
 * @param user login user; null if no argument names one
 */
record HostArguments(@Nullable String user, List<HostArgument> hosts) {

  /**
   * One or more machines that are written as one block.
   *
   * @param name the common name, without numbers
   * @param numbers at the end of the names; empty for a single name as the user wrote it
   * @param address may be a range
   * @param alias the name under which ssh knows a single host, if the inventory must say it
   */
  record HostArgument(String name, List<String> numbers, String address, @Nullable String alias) {
    HostArgument(String name, List<String> numbers, String address) {
      this(name, numbers, address, null);
    }

    /** Returns one block for each machine. */
    List<HostArgument> singles() {
      NumberRange range = NumberRange.parse(address);
      if (range == null) {
        return List.of(this);
      }
      return IntStream.range(0, numbers.size())
          .mapToObj(i -> new HostArgument(name, List.of(numbers.get(i)), range.texts().get(i)))
          .toList();
    }

    int count() {
      return Math.max(1, numbers.size());
    }

    boolean isNamedLike(HostArgument other) {
      return name.equals(other.name)
          && (numbers.equals(other.numbers) || !Collections.disjoint(numbers, other.numbers));
    }

    /** Returns the name of the first hosts. */
    String first(int hosts) {
      List<String> some = numbers.subList(0, Math.min(hosts, numbers.size()));
      if (some.size() < 2) {
        return name + String.join("", some);
      }
      int from = Integer.parseInt(some.get(0));
      int to = Integer.parseInt(some.get(some.size() - 1));
      boolean complete = to - from == some.size() - 1;
      return name
          + (complete
              ? "[" + some.get(0) + "-" + some.get(some.size() - 1) + "]"
              : "[" + String.join(",", some) + "]");
    }
  }

  /**
   * Parses the arguments.
   *
   * @throws InvalidInputException if one is neither an address nor a name, or the users differ
   */
  static HostArguments parse(String command, List<String> arguments) {
    Set<String> users = new TreeSet<>();
    List<HostArgument> hosts = new ArrayList<>();
    int count = 0;
    for (String argument : arguments) {
      int at = argument.indexOf('@');
      users.add(at < 0 ? "root" : argument.substring(0, at));
      HostArgument parsed = parse(command, argument.substring(at + 1), count);
      if (hosts.stream().anyMatch(host -> host.isNamedLike(parsed))) {
        throw new InvalidInputException(
            command + " " + argument,
            "another host has the same name",
            "Give one of them by its address, or change the names in the file.");
      }
      hosts.add(parsed);
      count += parsed.count();
    }
    if (users.size() > 1) {
      throw new InvalidInputException(
          command,
          "different login users: " + String.join(", ", users),
          "Give all hosts with the same user. Set others in the file, with ssh: {user: …}.");
    }
    boolean named = arguments.stream().anyMatch(argument -> argument.contains("@"));
    return new HostArguments(named ? users.iterator().next() : null, hosts);
  }

  /**
   * @param before the number of hosts in the arguments before this one
   */
  private static HostArgument parse(String command, String written, int before) {
    NumberRange range;
    try {
      range = NumberRange.parse(written);
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(
          command + " " + written, String.valueOf(e.getMessage()), "Correct the range.");
    }
    List<String> addresses = range == null ? List.of(written) : range.texts();
    for (String address : addresses) {
      if (AddressSyntax.bytes(address) == null && !AddressSyntax.isHostName(address)) {
        throw new InvalidInputException(
            command + " " + written,
            "'" + address + "' is neither an IP address nor a host name",
            "Write hosts as root@10.0.0.11-13, 10.0.0.11 or k1.example.com.");
      }
    }
    if (AddressSyntax.bytes(addresses.get(0)) != null) {
      List<String> numbers = new ArrayList<>();
      for (int i = 1; i <= addresses.size(); i++) {
        numbers.add(Integer.toString(before + i));
      }
      return new HostArgument("node", numbers, written);
    }
    return range == null
        ? new HostArgument(written.replaceFirst("\\..*", ""), List.of(), written)
        : new HostArgument(range.prefix(), range.numbers(), written);
  }
}
