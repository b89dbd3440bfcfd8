package io.groundwork.agent.resource;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.agent.resource.files.SavedState;
import io.groundwork.agent.resource.system.CheckedCommand;
import io.groundwork.agent.resource.system.FstabText;
import io.groundwork.agent.resource.system.SwapUnits;
import io.groundwork.agent.resource.system.Swaps;
import io.groundwork.agent.resource.system.Systemctl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Disables swap, now and after a reboot. Swap lines in /etc/fstab are commented out, and swap units
 * are masked, including those of zram-generator. No device is wiped.
 *
 * @param reason one line that explains it, written before each disabled line in /etc/fstab
 */
public record SwapOff(String reason) implements Resource {
  static final String FSTAB = "/etc/fstab";
  private static final int MOST = 1 << 20;

  /** Swapped pages must be read back into memory first. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  @Override
  public String id() {
    return "swap off";
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Reverted(reason));
  }

  @Override
  public String records() {
    return RevertContext.BEFORE;
  }

  @Override
  public DiagnosisRequest diagnosis() {
    return DiagnosisRequest.ofPaths(List.of(), List.of("/proc/swaps", "/etc/fstab"));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Drift.Collector drift = new Drift.Collector();
    for (String swap : Swaps.names(node)) {
      drift.compare("swap " + swap, "on", "off");
    }
    PathStatus seen = fstab(node);
    if (seen != null) {
      FstabText fstab = text(node);
      for (int number : fstab.swapLines()) {
        drift.compare("fstab line " + number, fstab.line(number), fstab.commented(number));
      }
    }
    for (String unit : SwapUnits.of(node)) {
      drift.compare("unit " + unit, "starts at boot", "masked");
    }
    return drift.drift();
  }

  /**
   * Disables swap at boot first, so that an interrupted run leaves a node that stays without swap
   * after a reboot.
   */
  @Override
  public void apply(Node node, Drift drift) throws IOException {
    SwapRecord.add(node, SwapUnits.of(node), Swaps.of(node));
    boolean reload = writeFstab(node);
    for (String unit : SwapUnits.of(node)) {
      mask(node, unit);
      reload = true;
    }
    if (reload) {
      Systemctl.reload(node);
    }
    for (String swap : Swaps.names(node)) {
      CommandResult commandResult = node.run(LIMIT, List.of("swapoff", swap));
      if (!commandResult.ok()) {
        throw new IOException(
            "swap on " + swap + " cannot be switched off: " + commandResult.output().strip());
      }
    }
  }

  private boolean writeFstab(Node node) throws IOException {
    PathStatus seen = fstab(node);
    if (seen == null || text(node).swapLines().isEmpty()) {
      return false;
    }
    byte[] without = text(node).withoutSwap().getBytes(StandardCharsets.ISO_8859_1);
    node.write(FSTAB, without, seen.uid(), seen.gid(), seen.mode());
    return true;
  }

  /**
   * Masks a unit as systemctl mask does. That command refuses if a unit file exists; here, the file
   * is backed up.
   */
  private static void mask(Node node, String unit) throws IOException {
    String path = SwapUnits.OWN + unit;
    if (node.isFile(path)) {
      FileBackup.keep(node, path);
    }
    node.link(path, "/dev/null");
  }

  static @Nullable PathStatus fstab(NodeView node) throws IOException {
    PathStatus seen = node.stat(FSTAB);
    if (seen != null && !seen.isFile()) {
      throw new IOException(ResourceErrors.describeConflict(node, FSTAB, seen, "a file"));
    }
    return seen;
  }

  /** Reads one character per byte, so that text in any encoding is kept. */
  FstabText text(NodeView node) throws IOException {
    byte[] bytes = node.read(FSTAB, MOST + 1);
    if (bytes.length > MOST) {
      throw new IOException(FSTAB + " is larger than " + MOST + " bytes, so it is not changed");
    }
    String mark = "# Groundwork, " + reason + ": ";
    return new FstabText(new String(bytes, StandardCharsets.ISO_8859_1), mark);
  }

  /**
   * Reverts {@link SwapOff}: enables the lines in /etc/fstab that Groundwork commented out, unmasks
   * units, and switches on the former swap devices that still exist.
   *
   * @param reason the reason in the comments in /etc/fstab
   */
  public record Reverted(String reason) implements Resource {

    @Override
    public String id() {
      return "swap as it was";
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      Drift.Collector drift = new Drift.Collector();
      SwapOff put = new SwapOff(reason);
      if (SwapOff.fstab(node) != null) {
        FstabText fstab = put.text(node);
        for (int number : fstab.commentedOutLines()) {
          drift.compare("fstab line " + number, fstab.line(number), fstab.uncommented(number));
        }
      }
      SwapRecord record = SwapRecord.of(node);
      if (record == null) {
        return drift.drift();
      }
      for (String unit : masked(node, record)) {
        drift.compare("unit " + unit, "masked", "as before");
      }
      for (Swaps.Swap swap : off(node, record)) {
        drift.compare("swap " + swap.name(), "off", "on");
      }
      return drift.add(Difference.described("record", "the former swap", "")).drift();
    }

    private static List<String> masked(NodeView node, SwapRecord record) throws IOException {
      List<String> masked = new ArrayList<>();
      for (String unit : record.units()) {
        if (SwapUnits.isMasked(node, unit)) {
          masked.add(unit);
        }
      }
      return masked;
    }

    private static List<Swaps.Swap> off(NodeView node, SwapRecord record) throws IOException {
      List<String> live = Swaps.names(node);
      List<Swaps.Swap> off = new ArrayList<>();
      for (Swaps.Swap swap : record.swaps()) {
        if (!live.contains(swap.name()) && node.stat(swap.name()) != null) {
          off.add(swap);
        }
      }
      return off;
    }

    /** Deletes the record last, so that the next run continues after an interruption. */
    @Override
    public void apply(Node node, Drift drift) throws IOException {
      SwapOff put = new SwapOff(reason);
      PathStatus seen = SwapOff.fstab(node);
      if (seen != null && !put.text(node).commentedOutLines().isEmpty()) {
        byte[] with = put.text(node).restored().getBytes(StandardCharsets.ISO_8859_1);
        node.write(SwapOff.FSTAB, with, seen.uid(), seen.gid(), seen.mode());
      }
      SwapRecord record = SwapRecord.of(node);
      if (record != null) {
        for (String unit : masked(node, record)) {
          FileBackup.giveBack(node, SwapUnits.OWN + unit);
        }
      }
      Systemctl.reload(node);
      if (record != null) {
        for (Swaps.Swap swap : off(node, record)) {
          CheckedCommand.run(node, on(swap));
        }
        SwapRecord.forget(node);
      }
    }

    /**
     * Returns the command that enables a swap. Negative priorities are assigned by the kernel and
     * cannot be requested.
     */
    private static List<String> on(Swaps.Swap swap) {
      return swap.priority().matches("\\d{1,5}")
          ? List.of("swapon", "-p", swap.priority(), "--", swap.name())
          : List.of("swapon", "--", swap.name());
    }

    @Override
    public List<String> leftovers(NodeView node) throws IOException {
      SwapRecord record = SwapRecord.of(node);
      List<String> left = new ArrayList<>();
      SwapOff put = new SwapOff(reason);
      if (record == null
          && SwapOff.fstab(node) != null
          && !put.text(node).commentedOutLines().isEmpty()) {
        left.add(
            "swap that is off now (an older version kept no record); enable it with swapon -a");
      } else if (record != null) {
        for (Swaps.Swap swap : record.swaps()) {
          if (node.stat(swap.name()) == null) {
            left.add("swap on " + swap.name() + " (it no longer exists)");
          }
        }
      }
      return left;
    }
  }

  /**
   * Records the swap that Groundwork disabled. Each line is {@code unit NAME} for a masked unit, or
   * {@code on PRIORITY NAME} for a device that was switched off. Lines in /etc/fstab need no
   * record, since they are only commented out.
   */
  private static final class SwapRecord {
    private static final String NAME = "swap";

    private final List<String> lines;

    private SwapRecord(List<String> lines) {
      this.lines = lines;
    }

    static @Nullable SwapRecord of(NodeView node) throws IOException {
      String text = SavedState.read(node, NAME);
      return text == null ? null : new SwapRecord(text.lines().toList());
    }

    /** Adds what is about to be disabled, and keeps the entries of earlier runs. */
    static void add(Node node, List<String> units, List<Swaps.Swap> swaps) throws IOException {
      SwapRecord before = of(node);
      Set<String> lines = new LinkedHashSet<>(before == null ? List.of() : before.lines);
      units.forEach(unit -> lines.add("unit " + unit));
      swaps.forEach(swap -> lines.add("on " + swap.priority() + " " + swap.name()));
      if (before == null || lines.size() > before.lines.size()) {
        SavedState.write(node, NAME, lines.isEmpty() ? "" : String.join("\n", lines) + "\n");
      }
    }

    static void forget(Node node) throws IOException {
      SavedState.delete(node, NAME);
    }

    List<String> units() {
      return lines.stream().filter(l -> l.startsWith("unit ")).map(l -> l.substring(5)).toList();
    }

    List<Swaps.Swap> swaps() {
      return lines.stream()
          .map(line -> line.split(" ", 3))
          .filter(words -> words.length == 3 && words[0].equals("on"))
          .map(words -> new Swaps.Swap(words[2], words[1]))
          .toList();
    }
  }
}
