package io.groundwork.controller.command;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Writes the completion scripts. Picocli has none with descriptions for zsh and fish. */
final class CompletionScripts {
  private final CommandLine all;
  private final Map<String, CommandLine> commands;

  CompletionScripts(CommandLine all) {
    this.all = all;
    this.commands = all.getSubcommands();
  }

  /** Picocli's script takes any word for the command, but kafka also follows --only and --limit. */
  String bash() {
    return AutoComplete.bash("groundwork", all)
        .replaceFirst(
            "CompWordsContainsArray \\S+(?=; then _picocli_groundwork_kafka;)",
            Matcher.quoteReplacement("[ \"${COMP_WORDS[1]}\" = kafka ]"))
        .stripTrailing();
  }

  String zsh() {
    StringBuilder script = new StringBuilder("#compdef groundwork\n\nlocal -a commands=(\n");
    commands.forEach((name, command) ->
        script.append("  ").append(quoted(name + ":" + summary(command))).append('\n'));
    script.append(")\nif (( CURRENT == 2 )); then\n  _describe command commands\n  return\nfi\n");
    script.append("local command=$words[2]\nshift words\n(( CURRENT-- ))\ncase $command in\n");
    commands.forEach((name, command) -> {
      script.append("  ").append(name).append(")\n    _arguments");
      for (OptionSpec option : offered(command)) {
        for (String spelling : option.names()) {
          script.append(" \\\n      ").append(quoted(zsh(spelling, option)));
        }
      }
      script.append(" \\\n      '*:file:_files'\n    ;;\n");
    });
    return script.append("esac").toString();
  }

  private static List<OptionSpec> offered(CommandLine command) {
    return command.getCommandSpec().options().stream().filter(each -> !each.hidden()).toList();
  }

  private static String zsh(String spelling, OptionSpec option) {
    String text = "[" + summary(option).replaceAll("([\\[\\]:])", "\\\\$1") + "]";
    if (option.arity().max() == 0) {
      return spelling + text;
    }
    String label = ":" + option.paramLabel().toLowerCase(Locale.ROOT).replace(":", "") + ":_files";
    return spelling + (spelling.startsWith("--") ? "=" : "+") + text + label;
  }

  String fish() {
    StringBuilder script = new StringBuilder();
    commands.forEach((name, command) -> {
      script.append("complete -c groundwork -n __fish_use_subcommand -f -a ");
      script.append(name).append(" -d ").append(quoted(summary(command))).append('\n');
      String condition = " -n " + quoted("__fish_seen_subcommand_from " + name);
      for (OptionSpec option : offered(command)) {
        String names =
            List.of(option.names()).stream()
                .map(n -> n.startsWith("--") ? " -l " + n.substring(2) : " -s " + n.substring(1))
                .collect(Collectors.joining());
        script.append("complete -c groundwork").append(condition).append(names);
        script.append(option.arity().max() == 0 ? "" : " -r").append(" -d ");
        script.append(quoted(summary(option))).append('\n');
      }
    });
    return script.toString().stripTrailing();
  }

  private static String summary(CommandLine command) {
    return firstSentence(command.getCommandSpec().usageMessage().description());
  }

  private static String summary(OptionSpec option) {
    return firstSentence(option.description());
  }

  private static String firstSentence(String... description) {
    String text = description.length == 0 ? "" : description[0];
    return text.replaceAll("(?s)( *\\(default:.*|[.] .*|[.]$)", "");
  }

  /** Returns the text as one word of a shell. All shells read these quotes in the same way. */
  private static String quoted(String text) {
    return "'" + text.replace("'", "’") + "'";
  }
}
