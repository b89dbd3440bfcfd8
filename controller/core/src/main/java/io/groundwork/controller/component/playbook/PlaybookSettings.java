package io.groundwork.controller.component.playbook;

import io.groundwork.inventory.Setting;
import java.util.List;
import java.util.Map;

/** The settings of the user's playbooks in the inventory. */
record PlaybookSettings(
    @Setting(
            doc = "Playbooks, relative to the inventory: [playbooks/monitoring.yaml].",
            required = true)
        List<String> files,
    @Setting(doc = "Values for {{ NAME }} in playbooks and templates.", value = "{}")
        Map<String, String> variables) {
  static final String COMPONENT = "playbook";
}
