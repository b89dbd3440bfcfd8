package io.groundwork.controller.command.execution;

import io.groundwork.agent.resource.viewers.ViewerAccount;
import io.groundwork.controller.command.bundle.BundleFolder.Mode;
import io.groundwork.controller.command.execution.CurrentRun.ProcessStart;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.KeepsRunningSettings.Purpose;
import io.groundwork.controller.engine.Cancellation;
import io.groundwork.controller.engine.Cancellation.CancelReason;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.OperationRunner;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.RunScope;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.report.Report.HostStates;
import io.groundwork.controller.report.ReportFactory;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.report.RunInfo;
import io.groundwork.controller.report.Terminal;
import io.groundwork.controller.runtime.OfferedJdks;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import io.groundwork.inventory.Masker;
import io.groundwork.inventory.SecretPrograms;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Runs one command: opens the report, reads the inventory, and executes the operation. */
public final class CommandExecution {
  private final GlobalOptions options;
  private final CommandKind commandKind;
  private final RunInfo run;
  private final Cancellation cancellation = new Cancellation();
  private List<String> ignored = List.of();
  private KeyAccess keys = KeyAccess.ALL;
  private @Nullable Path viewerKey;
  private boolean isEndless;
  private @Nullable Path outputFile;
  private @Nullable OfferedJdks offeredJdks;

  public CommandExecution(GlobalOptions options, CommandKind commandKind) {
    this.options = options;
    this.commandKind = commandKind;
    this.run = CurrentRun.of(commandKind, options.inventory());
  }

  /** Saves the plan, the metrics or the support archive in this file, unless it is null. */
  public CommandExecution writing(@Nullable Path file) {
    outputFile = file;
    return this;
  }

  /** Says whether Ctrl-C is the ordinary end of the command, which needs no message. */
  public CommandExecution endless(boolean isEndless) {
    this.isEndless = isEndless;
    return this;
  }

  /** Lets a command that only looks run without the CA's folder, or log in as a viewer. */
  public CommandExecution looking(ViewerOption viewer) {
    viewerKey = viewer.key;
    keys = viewerKey == null ? KeyAccess.WITHOUT_AUTHORITY : KeyAccess.NONE;
    return this;
  }

  /** Lets work without hosts run although a component finds fault with this setting. */
  public CommandExecution ignoring(String component, String setting) {
    ignored = List.of(component, setting);
    return this;
  }

  /** Reports invalid arguments and returns the exit code. */
  public int refuse(String why, String next) {
    return refuse(new InvalidInputException("invalid arguments", why, next));
  }

  /** Reports input that cannot be used and returns the exit code. */
  public int refuse(InvalidInputException e) {
    return withReport(report -> {
      throw e;
    });
  }

  /** Runs the operation on the hosts of the inventory and returns the exit code. */
  public int run(Operation operation) {
    return withReport(report -> run(operation, report));
  }

  /** Runs the operation on hosts that are in no inventory file, and returns the exit code. */
  public int run(Operation operation, Inventory hosts, OfferedJdks jdks) {
    offeredJdks = jdks;
    return withReport(report -> {
      report.mask(InventorySecrets.mask(hosts));
      return run(operation, hosts, new ComponentRegistry(), report);
    });
  }

  /** Waits until the user interrupts the command, but not longer than this. */
  public void waitForInterrupt(Duration most) throws InterruptedException {
    CountDownLatch interrupted = new CountDownLatch(1);
    cancellation.onCancel(interrupted::countDown);
    var _ = interrupted.await(most.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns whether the user has interrupted the command. */
  public boolean isInterrupted() {
    return cancellation.isInterrupted();
  }

  /** Runs work that needs only this machine and returns the exit code. */
  public int runLocally(Consumer<Report> work) {
    return withReport(report -> {
      work.accept(report);
      return report.finish(HostStates.of(0));
    });
  }

  /** Reads and validates the inventory without connecting to a host, and returns the exit code. */
  public int validate() {
    return runOffline((inventory, report) -> checkBundle(inventory, Mode.VERIFY, report));
  }

  /** Checks the bundle of the options, and returns whether it is complete. */
  private boolean checkBundle(Inventory inventory, Mode mode, Report report) {
    return options.bundle == null
        || new BundleRunner(inventory, report).check(options.bundle, mode);
  }

  /** Does work for a valid inventory without connecting to a host, and returns the exit code. */
  public int runOffline(BiConsumer<Inventory, Report> work) {
    return withReport(report -> {
      Inventory inventory =
          new InventoryValidation(report, new ComponentRegistry(), purpose())
              .ignoring(ignored)
              .load(file(), programs(), commandKind == CommandKind.VALIDATE);
      if (inventory != null) {
        work.accept(inventory, report);
      }
      return report.finish(HostStates.of(inventory == null ? 0 : inventory.hosts().size()));
    });
  }

  private int run(Operation operation, Report report) {
    ComponentRegistry componentRegistry = new ComponentRegistry();
    Inventory inventory =
        new InventoryValidation(report, componentRegistry, purpose())
            .with(keys)
            .load(file(), programs(), false);
    if (inventory == null) {
      return report.finish(HostStates.of(0));
    }
    if (viewerKey != null) {
      String key = ViewerOption.readable(viewerKey);
      inventory = inventory.withHosts(host -> host.asViewer(ViewerAccount.NAME, key));
    }
    InventorySupportFiles.report(file(), report);
    return run(operation, inventory, componentRegistry, report);
  }

  private int run(
      Operation operation, Inventory read, ComponentRegistry componentRegistry, Report report) {
    Inventory inventory = read;
    if (options.askSudoPassword && viewerKey == null) {
      inventory = SudoPasswordPrompt.ask(read);
      report.mask(InventorySecrets.mask(inventory));
    }
    if (options.preparesInstall && !checkBundle(inventory, Mode.FIND, report)) {
      return report.finish(HostStates.of(0));
    }
    inventory = inventory.withBundle(options.bundle);
    if (commandKind == CommandKind.LOGS
        || commandKind == CommandKind.EXEC
        || commandKind == CommandKind.KAFKA) {
      report.mask(new Masker(InventorySecrets.withComputed(inventory))::mask);
    }
    RunScope scope =
        RunScope.of(
                inventory,
                componentRegistry.components().keySet(),
                options.limit,
                options.only,
                options.forks)
            .withCopyRate(
                options.copyRate == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(options.copyRate));
    if (commandKind == CommandKind.PLAN || commandKind == CommandKind.PLAN_OVERVIEW) {
      scope = scope.asDryRun();
    }
    RunInputs runInputs =
        RunFactory.createRunInputs(
            inventory, componentRegistry, report, run, tcpTimeout(), offeredJdks);
    SignalHandler.register(() -> interrupt(report));
    return report.finish(new OperationRunner(runInputs, scope, cancellation).run(operation));
  }

  private void interrupt(Report report) {
    if (!isEndless && commandKind != CommandKind.KAFKA) {
      String reaction =
          commandKind == CommandKind.EXEC ? "stops the command" : "finishes its current step";
      Terminal.warn(
          "interrupted: each host " + reaction + "; press Ctrl-C again to quit immediately");
    } else if (isEndless && options.output == GlobalOptions.Output.text) {
      report.silence();
    }
    cancellation.cancel(CancelReason.INTERRUPTED);
  }

  /** Tells {@code install}, and the commands that say whether it will work, from all others. */
  private Purpose purpose() {
    return options.preparesInstall || commandKind == CommandKind.VALIDATE
        ? Purpose.FOLLOW_INVENTORY
        : Purpose.KEEP_CLUSTER;
  }

  /** Users validate files that they do not trust, and a viewer has no access to a store. */
  private SecretPrograms programs() {
    return commandKind == CommandKind.VALIDATE || keys == KeyAccess.NONE
        ? SecretPrograms.NONE
        : options.secretPrograms;
  }

  /** Users wait for a status, and a machine that is away must not delay the others. */
  private Duration tcpTimeout() {
    boolean quick =
        commandKind == CommandKind.STATUS
            || commandKind == CommandKind.WATCH
            || commandKind == CommandKind.LOGS
            || commandKind == CommandKind.EXEC
            || commandKind == CommandKind.KAFKA
            || commandKind == CommandKind.CONSOLE;
    return Duration.ofSeconds(quick ? 3 : Integer.MAX_VALUE);
  }

  private int withReport(ToIntFunction<Report> work) {
    boolean json = options.output == GlobalOptions.Output.json;
    boolean leavesStdout = !json && commandKind == CommandKind.KAFKA;
    ReportFactory.OutputOptions outputOptions =
        new ReportFactory.OutputOptions(
            json,
            !json && !leavesStdout && Terminal.isLive(),
            Terminal.wantsColour() && !options.noColor,
            options.verbose,
            outputFile);
    try (Report report =
        ReportFactory.open(
            commandKind,
            run,
            outputOptions,
            leavesStdout ? Terminal.stderr() : Terminal.stdout(),
            LocalDirectories.runs(),
            ProcessStart.nanos())) {
      return executeAndReportErrors(work, report);
    }
  }

  private static int executeAndReportErrors(ToIntFunction<Report> work, Report report) {
    try {
      return work.applyAsInt(report);
    } catch (InvalidInputException e) {
      report.add(e.failure());
    } catch (RuntimeException | Error e) {
      report.add(
          new Event.Failed(
              null,
              "internal error",
              CrashReport.message(e, report::sanitize),
              "Please report this error and attach the file.",
              ExitCodes.INTERNAL_ERROR));
    }
    return report.finish(HostStates.of(0));
  }

  private Path file() {
    String inventory = options.inventory();
    if (inventory == null) {
      throw new InvalidInputException(
          "no inventory",
          "this directory has no hosts.yaml, and -i FILE is missing",
          "Run 'groundwork init' to create one, or give the file with -i.");
    }
    try {
      return Path.of(inventory);
    } catch (InvalidPathException e) {
      throw new InvalidInputException(
          "-i " + inventory,
          "not a valid file name on this system: " + e.getReason(),
          "Use another file name, or set a locale that supports these characters"
              + " (LC_ALL=C.UTF-8).");
    }
  }

  /**
   * Handles Ctrl-C, SIGTERM and SIGHUP. After the first signal, every host completes its current
   * resource and the summary is shown. The second signal ends the program immediately.
   */
  private static final class SignalHandler {
    private static final List<String> SIGNALS = List.of("INT", "TERM", "HUP");
    private static final AtomicInteger RECEIVED = new AtomicInteger();

    private SignalHandler() {}

    static void register(Runnable interrupt) {
      InvocationHandler onSignal =
          (proxy, method, arguments) -> {
            if (RECEIVED.incrementAndGet() > 1) {
              Runtime.getRuntime().halt(ExitCodes.INTERRUPTED);
            }
            // Cancelling may take time. The signal thread must stay free for a second signal.
            new Thread(interrupt, "interrupt").start();
            return null;
          };
      // By reflection, because the compiler's warning about these classes cannot be suppressed.
      try {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Class<?> type = Class.forName("sun.misc.SignalHandler");
        Object handler = Proxy.newProxyInstance(null, new Class<?>[] {type}, onSignal);
        for (String name : SIGNALS) {
          signal
              .getMethod("handle", signal, type)
              .invoke(null, signal.getConstructor(String.class).newInstance(name), handler);
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("cannot handle signals", e);
      }
      // A signal between two readings of status --watch went to the one that had ended.
      if (RECEIVED.get() > 0) {
        interrupt.run();
      }
    }
  }
}
