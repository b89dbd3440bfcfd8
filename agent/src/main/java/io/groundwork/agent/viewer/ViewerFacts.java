package io.groundwork.agent.viewer;

import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactAnswer;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.MirrorAdminJar;
import io.groundwork.agent.store.RecordStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Takes the texts of files out of the facts. A viewer gets only those that say what a member is and
 * how it is reached: Groundwork's records, ids, certificates without keys, and selected lines.
 */
final class ViewerFacts {
  private static final Pattern SHOWN_FILE =
      Pattern.compile(
          RecordStore.FOLDER
              + """
              /( cluster | hosts | inventories | given-up | gates | credentials | retired-\\w+
               | data-[\\w.-]+ | reinstall-round | kubernetes-[\\w-]+ | kafka-controller/[\\w-]+
               | started/[^/]+/(accepted|former-directories) | started/.+/authority\\.pem )
              | /run/groundwork-data-held\\.[\\w.-]+ | .+/(meta\\.properties|myid|[\\w-]+\\.crt)
              | /(proc/sys|sys)/.+ | /etc/hosts | /var/lib/nfs/etab
              """,
          Pattern.COMMENTS);

  /** The lines that are requested by a beginning hold no secret, except perhaps these. */
  private static final List<String> HIDDEN_LINES =
      List.of("    - --", "# secrets=", "fingerprint=");

  private static final Pattern STARTED_UNIT =
      Pattern.compile(RecordStore.STARTED + "/[^/]+/etc/systemd/system/[^/]+");

  /** The programs that a unit has started, and what Groundwork has noted in it. */
  private static final Pattern OF_UNIT =
      Pattern.compile(
          "(?m)^Environment=JAVA_HOME=\\S+|/opt/[\\w.-]+/[0-9][^/\\s]*/| /run/zookeeper/zoo\\.cfg$|"
              + "-Dgroundwork\\.(protocol|min\\.insync\\.replicas|renewal|plugins)=\\S+|"
              + MirrorAdminJar.DIRECTORY);

  private ViewerFacts() {}

  static Facts shown(Facts facts) {
    Map<FactRequest<?>, FactAnswer> answers = new HashMap<>(facts.answers());
    answers.replaceAll(ViewerFacts::shown);
    return facts.with(facts.listeners(), answers, List.of());
  }

  private static FactAnswer shown(FactRequest<?> request, FactAnswer answer) {
    if (!(request instanceof FactRequest.OfPath<?> file)
        || !(answer instanceof Fact.FileText || answer instanceof Fact.DirectoryTexts)
        || answer.linkTarget().isPresent()
        || isShown(file)) {
      return answer;
    }
    if (answer instanceof Fact.FileText found && STARTED_UNIT.matcher(file.path()).matches()) {
      return new Fact.FileText(
          found.file(), "\n" + ViewerAnswers.matches(OF_UNIT, found.text(), "\n") + "\n");
    }
    return request instanceof FactRequest.PathState && answer instanceof Fact.FileText found
        ? new Fact.FileText(found.file(), "")
        : new FactAnswer.Absent();
  }

  private static boolean isShown(FactRequest.OfPath<?> request) {
    String beginning =
        request instanceof FactRequest.FileLines lines
            ? lines.beginning()
            : request instanceof FactRequest.DirectoryLines lines ? lines.beginning() : "";
    return (!beginning.isEmpty() && !HIDDEN_LINES.contains(beginning))
        || (!(request instanceof FactRequest.PrivateFile)
            && SHOWN_FILE.matcher(request.path()).matches());
  }
}
