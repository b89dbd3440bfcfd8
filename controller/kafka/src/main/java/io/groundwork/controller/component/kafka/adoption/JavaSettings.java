package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.agent.former.Invocation;
import io.groundwork.controller.component.shared.setting.JvmOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the options of a JVM into {@code heap} and {@code jvm_options}. */
record JavaSettings(FoundMember member, DataPlaces places, AdoptionFindings findings) {
  static final String JMX = "com.sun.management.jmxremote";

  private static final long MIB = 1 << 20;
  private static final Pattern MAX_HEAP =
      Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)(\\d{1,15})([kKmMgG]?)");
  private static final Pattern PERCENTAGE =
      Pattern.compile("-XX:MaxRAMPercentage=(\\d{1,3}(?:\\.\\d+)?)");
  private static final Pattern FILE =
      Pattern.compile(
          "(-Djava\\.security\\.(?:auth\\.login\\.config|krb5\\.conf)==?|-Djavax\\.net\\.ssl\\.(?:key|trust)Store="
              + "|-Dcom\\.sun\\.management\\.[\\w.]*file=|-javaagent:)([^=:]+)(=.*)?");

  /** What Apache's start scripts add by themselves, and what {@code heap} stands for. */
  private static final Pattern USUAL =
      Pattern.compile(
          "-server|-Xm[sx].*|-XX:(Max|Initial)(HeapSize|RAMPercentage)=.*|-XX:MaxGCPauseMillis=20"
              + "|-XX:InitiatingHeapOccupancyPercent=35|-XX:MaxInlineLevel=15|-XX:OnOutOfMemoryError=kill -9 %p"
              + "|-XX:\\+(UseG1GC|ExplicitGCInvokesConcurrent|HeapDumpOnOutOfMemoryError|ExitOnOutOfMemoryError)"
              + "|-Djava\\.awt\\.headless=true|-Dkafka\\.logs\\.dir=.*|-Dzookeeper\\.(log\\.|root\\.logger|jmx\\.log4j).*"
              + "|-Dlog4j2?\\.configuration(File)?=.*|-Dlogback\\.configurationFile=.*"
              + "|-Xlog(gc)?:.*(kafkaServer|zookeeper)-gc\\.log.*|-verbose:gc|-XX:\\+PrintGC\\w*"
              + "|-XX:(\\+UseGCLogFileRotation|NumberOfGCLogFiles=.*|GCLogFileSize=.*)");

  /** What Java 17 no longer has. */
  private static final Pattern REMOVED =
      Pattern.compile(
          "-XX:[+-]?(\\w*CMS\\w*|UseConcMarkSweepGC|UseParNewGC|UseParallelOldGC|(Max)?PermSize|AggressiveOpts"
              + "|Print(Tenuring|Heap|Adaptive|Promotion|Reference|FLS|Safepoint)\\w*|UseFastAccessorMethods"
              + "|UseCGroupMemoryLimitForHeap|UnlockCommercialFeatures|UseStringCache|UseSplitVerifier)(=.*)?"
              + "|-d64|-Djava\\.(ext|endorsed)\\.dirs=.*");

  /** They name places of the former installation, where Groundwork's service may not write. */
  private static final Pattern WRITING =
      Pattern.compile("-Xlog(gc)?:.*/.*|-Djava\\.io\\.tmpdir=.*|@.*");

  /** An unsalted hash of the password of ZooKeeper's super user. */
  private static final String SUPER_DIGEST =
      "-Dzookeeper.DigestAuthenticationProvider.superDigest=";

  private static final Pattern AGENT_PASSWORD =
      Pattern.compile("(?i)-javaagent:.*[=,]\\w*password=.*");

  private static final Pattern LOG_CONFIGURATION =
      Pattern.compile("-Dlog(4j2?|back)\\.configuration(File)?=.*");

  /** Variables that the process reads itself. Those of the start scripts are among its options. */
  private static final Pattern VARIABLES =
      Pattern.compile(
          "JAVA_TOOL_OPTIONS|(JDK)?_JAVA_OPTIONS|TZ|LD_PRELOAD|MALLOC_\\w+|KRB5\\w+|AWS_\\w+");

  /**
   * Adds both settings.
   *
   * @param standard the component's default heap
   * @param properties get the options that hold a secret and also exist as properties
   */
  void addTo(ServiceSettings settings, String standard, Map<String, String> properties) {
    addHeap(settings, standard);
    List<String> kept = new ArrayList<>();
    for (String option : invocation().options()) {
      if (USUAL.matcher(option).matches() || (option.startsWith("-D" + JMX) && !keepsJmx())) {
        continue;
      }
      if (JvmOptions.isSecret(option)
          || (member.isZooKeeper() && option.startsWith(SUPER_DIGEST))
          || AGENT_PASSWORD.matcher(option).matches()) {
        moveSecret(option, properties);
      } else if (REMOVED.matcher(option).matches()) {
        settings.remarks.add("Left out, because Java 17 does not have it: " + option);
      } else if (WRITING.matcher(option).matches()) {
        settings.remarks.add("Left out, because Groundwork chooses these files: " + option);
      } else {
        String text = withValidPath(option).replace("${", "$${");
        kept.remove(text);
        kept.add(text);
      }
    }
    settings.setUnless(List.of(), "jvm_options", kept);
    addRemarks(settings);
  }

  private void addRemarks(ServiceSettings settings) {
    for (String option : invocation().options()) {
      if (LOG_CONFIGURATION.matcher(option).matches()) {
        settings.remarks.add(
            "Not taken over: the log's configuration "
                + invocation().absolute(option.replaceFirst("^[^=]*=(file:(//)?)?", ""))
                + ". The log will be in /var/log/"
                + member.component()
                + ", unless you set logging");
      }
    }
    List<String> variables =
        invocation().environment().keySet().stream()
            .filter(VARIABLES.asMatchPredicate())
            .sorted()
            .toList();
    if (!variables.isEmpty()) {
      settings.remarks.add("Not taken over from the environment: " + String.join(", ", variables));
    }
  }

  private Invocation invocation() {
    return member.process().invocation();
  }

  /** Without a port, the options of the start script have no effect. */
  private boolean keepsJmx() {
    return invocation().systemProperty("com.sun.management.config.file") != null
        || invocation().systemProperty(JMX + ".port") != null;
  }

  private String withValidPath(String option) {
    Matcher file = FILE.matcher(option);
    return file.matches()
        ? file.group(1) + places.file(file.group(2)) + (file.group(3) == null ? "" : file.group(3))
        : option;
  }

  /** The last -Xmx counts. Without one, Java takes a share of the memory. */
  private void addHeap(ServiceSettings settings, String standard) {
    long bytes = 0;
    double percent = 25;
    for (String option : invocation().options()) {
      Matcher size = MAX_HEAP.matcher(option);
      Matcher share = PERCENTAGE.matcher(option);
      if (size.matches()) {
        int unit =
            size.group(2).isEmpty() ? -1 : "kmg".indexOf(size.group(2).toLowerCase(Locale.ROOT));
        bytes = Long.parseLong(size.group(1)) << (10 * (unit + 1));
      } else if (share.matches()) {
        percent = Double.parseDouble(share.group(1));
      }
    }
    if (bytes > 0) {
      settings.setUnless(standard, "heap", size(bytes));
    } else {
      long share = (long) (member.host().facts().memory().total() * percent / 100);
      settings.set(
          "heap",
          size(share / (64 * MIB) * (64 * MIB)),
          "none was set, so Java took this share of the memory");
    }
  }

  private static String size(long bytes) {
    long mebibytes = (bytes + MIB - 1) / MIB;
    return mebibytes % 1024 == 0 ? mebibytes / 1024 + "g" : mebibytes + "m";
  }

  /** Every user of a machine can read a command line, so Groundwork puts no secret there. */
  private void moveSecret(String option, Map<String, String> properties) {
    String[] parts = option.split("=", 2);
    String value = parts[parts.length - 1];
    if (member.isZooKeeper() && option.startsWith("-Dzookeeper.")) {
      properties.putIfAbsent(parts[0].substring("-Dzookeeper.".length()), value);
    } else if (option.startsWith("-Dzookeeper.ssl.") && member.version().atLeast("2.5")) {
      properties.putIfAbsent(parts[0].substring(2).toLowerCase(Locale.ROOT), value);
    } else {
      findings.refuse(
          member.host(),
          "password on the command line",
          member + " has the option " + parts[0] + ", which every user of the machine can read",
          "Put it into the configuration file, or drop it, and restart the members one at a time."
              + " Then run adopt again.");
    }
  }
}
