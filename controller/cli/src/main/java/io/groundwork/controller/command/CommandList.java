package io.groundwork.controller.command;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING;

import io.groundwork.controller.command.execution.CommandNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the commands in the help by their groups, each with the first line of its description. */
final class CommandList implements IHelpSectionRenderer {
  private CommandList() {}

  /** Replaces picocli's list of the commands, and puts it before the options. */
  static void install(CommandLine line) {
    UsageMessageSpec usage = line.getCommandSpec().usageMessage();
    List<String> sections = new ArrayList<>(usage.sectionKeys());
    sections.remove(SECTION_KEY_COMMAND_LIST_HEADING);
    sections.remove(SECTION_KEY_COMMAND_LIST);
    sections.add(sections.indexOf(SECTION_KEY_OPTION_LIST_HEADING), SECTION_KEY_COMMAND_LIST);
    usage.sectionKeys(sections).sectionMap().put(SECTION_KEY_COMMAND_LIST, new CommandList());
  }

  @Override
  public String render(Help help) {
    Map<String, CommandLine> created = help.commandSpec().subcommands();
    StringBuilder text = new StringBuilder();
    for (CommandNames.Group group : CommandNames.GROUPS) {
      String heading = "\n" + group.title() + ":\n";
      for (String name : group.names()) {
        // 'groundwork --help install' creates only that command.
        CommandLine command = created.get(name);
        if (command != null) {
          String summary = command.getCommandSpec().usageMessage().description()[0];
          text.append(heading).append("  %-12s%s\n".formatted(name, summary));
          heading = "";
        }
      }
    }
    return text.toString();
  }
}
