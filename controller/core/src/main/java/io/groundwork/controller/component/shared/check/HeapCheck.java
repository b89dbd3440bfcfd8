package io.groundwork.controller.component.shared.check;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.inventory.value.Heap;

/** Checks a service's heap against the machine's memory. */
public final class HeapCheck {

  private HeapCheck() {}

  /**
   * Adds a finding: an error if the heap is not smaller than the machine's memory, a warning if it
   * is larger than three quarters of it.
   */
  public static void check(HostCheck check, Facts facts, String who, Heap heap) {
    long memory = facts.memory().total();
    String seen =
        who
            + "'s heap is "
            + heap
            + ", the machine has "
            + PathFileSystem.megabytes(memory)
            + " of memory";
    if (heap.bytes() >= memory) {
      check.error(seen, "the heap does not fit into memory", "Set a smaller heap.");
    } else if (heap.bytes() > memory / 4 * 3) {
      check.warning(
          seen,
          "little memory is left for the operating system, which caches files",
          "Set a smaller heap.");
    } else {
      check.pass(seen);
    }
  }
}
