# Installs Kafka 4, and changes one host after the other, each only while all replicas are in sync.
# With -e '{fresh: true}', for a new cluster or a new machine, it works on all hosts at once and checks nothing.
# Every host has a broker. Those in the group 'controllers' have a controller, too.
# With tls=true, which only a fresh run supports, it also sets up TLS, logins and ACLs, with keys in the local key_folder.
- hosts: all
  become: true
  serial: "{{ '100%' if fresh | default(false) else 1 }}"
  vars:
    services: "{{ ['kafka-controller', 'kafka'] if 'controllers' in group_names else ['kafka'] }}"
    addresses: "{{ groups['all'] | map('extract', hostvars, 'ansible_host') }}"
  tasks:
    - name: all replicas are in sync
      ansible.builtin.command: &in_sync
        cmd: >-
          /opt/kafka/current/bin/kafka-topics.sh --bootstrap-server {{ addresses | join(':9092,') }}:9092
          --describe --under-replicated-partitions
      environment: {JAVA_HOME: "/opt/jdk/{{ jdk_version }}"}
      register: behind
      until: behind.rc == 0 and behind.stdout == ''
      retries: 30
      delay: 2
      changed_when: false
      when: not fresh | default(false)

    - name: user
      ansible.builtin.user: {name: kafka, system: true, create_home: false, shell: /usr/sbin/nologin}

    - name: directories
      ansible.builtin.file: {path: "{{ item }}", state: directory, mode: "0755"}
      loop: ["/opt/jdk/{{ jdk_version }}", "/opt/kafka/{{ kafka_version }}", /etc/kafka]

    - name: data directories
      ansible.builtin.file: {path: "/var/lib/{{ item }}", state: directory, owner: kafka, group: kafka, mode: "0750"}
      loop: "{{ services }}"

    - name: archives
      ansible.builtin.unarchive:
        src: "{{ item.archive }}"
        dest: "{{ item.to }}"
        creates: "{{ item.to }}/{{ item.makes }}"
        owner: root
        group: root
        extra_opts: [--strip-components=1]
      loop:
        - {archive: "{{ jdk_archive }}", to: "/opt/jdk/{{ jdk_version }}", makes: release}
        - {archive: "{{ kafka_archive }}", to: "/opt/kafka/{{ kafka_version }}", makes: bin/kafka-server-start.sh}

    - name: current link
      ansible.builtin.file: {src: "{{ kafka_version }}", path: /opt/kafka/current, state: link}

    - when: tls | bool
      block:
        - name: certificate authority
          ansible.builtin.command: {cmd: "{{ playbook_dir }}/../certificate {{ key_folder }}", creates: "{{ key_folder }}/authority.pem"}
          delegate_to: localhost
          become: false
          run_once: true

        - name: certificate
          ansible.builtin.command:
            cmd: "{{ playbook_dir }}/../certificate {{ key_folder }} {{ inventory_hostname }} {{ hostvars[inventory_hostname].ansible_host }}"
            creates: "{{ key_folder }}/{{ inventory_hostname }}.pem"
          delegate_to: localhost
          become: false

        - name: key and certificates on the host
          ansible.builtin.copy: {src: "{{ key_folder }}/{{ item.from }}.pem", dest: "/etc/kafka/{{ item.to }}.pem", group: kafka, mode: "0640"}
          loop:
            - {from: "{{ inventory_hostname }}", to: host}
            - {from: authority, to: authority}

    - name: configuration
      ansible.builtin.template: {src: kraft.properties.j2, dest: "/etc/kafka/{{ item }}.properties", mode: "0644"}
      loop: "{{ services }}"
      register: configuration
      notify: restart

    - name: units
      ansible.builtin.template: {src: kraft.service.j2, dest: "/etc/systemd/system/{{ item }}.service", mode: "0644"}
      loop: "{{ services }}"
      register: units
      notify: restart

    - name: formatted data directories
      ansible.builtin.command:
        cmd: /opt/kafka/current/bin/kafka-storage.sh format --cluster-id {{ cluster_id }} --config /etc/kafka/{{ item }}.properties
        creates: /var/lib/{{ item }}/meta.properties
      become_user: kafka
      environment: {JAVA_HOME: "/opt/jdk/{{ jdk_version }}", LOG_DIR: /tmp}
      loop: "{{ services }}"

    - name: restarts
      ansible.builtin.meta: flush_handlers

    - name: services run
      ansible.builtin.systemd: {name: "{{ item }}", state: started, enabled: true, daemon_reload: true}
      loop: "{{ services }}"

  handlers:
    - name: restarted services
      ansible.builtin.systemd: {name: "{{ item }}", state: restarted, daemon_reload: true}
      loop: "{{ services | select('in', (configuration.results + units.results) | selectattr('changed') | map(attribute='item') | list) }}"
      listen: restart

    - name: the broker answers
      ansible.builtin.wait_for: {host: "{{ ansible_host }}", port: 9092, sleep: 1, timeout: 120}
      when: not fresh | default(false)
      listen: restart

    - name: all replicas are in sync again
      ansible.builtin.command: *in_sync
      environment: {JAVA_HOME: "/opt/jdk/{{ jdk_version }}"}
      register: behind
      until: behind.rc == 0 and behind.stdout == ''
      retries: 30
      delay: 2
      changed_when: false
      when: not fresh | default(false)
      listen: restart
