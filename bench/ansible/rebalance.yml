# Spreads the partitions of all topics over all brokers, with Kafka's own tool and the same throttle as Groundwork's.
- hosts: all[0]
  become: true
  environment: {JAVA_HOME: "/opt/jdk/{{ jdk_version }}"}
  vars:
    topics: /opt/kafka/current/bin/kafka-topics.sh --bootstrap-server {{ ansible_host }}:9092
    reassign: /opt/kafka/current/bin/kafka-reassign-partitions.sh --bootstrap-server {{ ansible_host }}:9092
    brokers: "{{ groups['all'] | map('extract', hostvars, 'kafka_id') | join(',') }}"
  tasks:
    - name: topics
      ansible.builtin.command: "{{ topics }} --list"
      register: listed
      changed_when: false

    - name: list of topics
      ansible.builtin.copy:
        content: '{"version": 1, "topics": [{% for t in listed.stdout_lines %}{"topic": "{{ t }}"}{{ "" if loop.last else "," }}{% endfor %}]}'
        dest: /root/topics.json

    - name: proposal
      ansible.builtin.command: "{{ reassign }} --generate --topics-to-move-json-file /root/topics.json --broker-list {{ brokers }}"
      register: proposal
      changed_when: false

    - name: list of moves
      ansible.builtin.copy: {content: "{{ proposal.stdout_lines | last }}", dest: /root/moves.json}

    - name: partitions move
      ansible.builtin.command: "{{ reassign }} --execute --reassignment-json-file /root/moves.json --throttle 50000000"

    - name: moves are complete, and the throttle is removed
      ansible.builtin.command: "{{ reassign }} --verify --reassignment-json-file /root/moves.json"
      register: moves
      until: moves.rc == 0 and 'still in progress' not in moves.stdout
      retries: 720
      delay: 5
