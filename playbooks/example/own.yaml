# An example of your own resources: copy this folder, and name the copy in the inventory.
# docs/guides/playbooks.md explains every key.
plays:
  - play: Partition sizes
    hosts: kafka
    resources:
      - directory: {path: /var/lib/partition-sizes}
      - file: {path: /usr/local/bin/partition-sizes, source: partition-sizes.sh, mode: "0755"}
      - file:
          path: /etc/partition-sizes.conf
          content: |
            DIRECTORIES="{{ kafka.log_dirs }}"
            CLUSTER={{ cluster }}
      - unit: {name: partition-sizes.service, source: partition-sizes.service}

  - play: Clean up every night
    hosts: all
    resources:
      - packages: [cron]
      - file: {path: /etc/cron.d/clean-up, template: clean-up.cron}
      - command:
          run: [usermod, -a, -G, systemd-journal, nobody]
          unless: [sh, -c, "id -nG nobody | grep -qw systemd-journal"]
          undo: [gpasswd, -d, nobody, systemd-journal]
