# shellcheck shell=bash
# Everyday commands beside what an operator would do by hand, on a cluster with TLS, and on the same with ten times as much of everything.
# The commands on the large one run once.
# STEPS names what is measured: kafka, logs, viewer, plan and exec.
# shellcheck disable=SC2034,SC2154

commands() {
  local all='kafka logs viewer plan exec' step scale titles=() plan_without_users
  local -A ours theirs memory
  local steps=" ${STEPS:-$all} "
  for step in $steps; do
    [[ " $all " == *" $step "* ]] || refuse "there is no step '$step'; the steps are: $all"
  done
  cluster_with_viewer
  [[ $steps != *' exec '* ]] || exec_beside_ansible 1 "$inventory"
  if [[ $steps == *' plan '* ]]; then
    repeated "$runs" true groundwork plan -i "$inventory"
    plan_without_users=$millis
  fi
  for scale in 1 10; do
    [ "$scale" = 1 ] || local runs=1
    grow_to "$scale"
    for step in $steps; do [ "$step" = exec ] || "commands_$step"; done
  done
  if [[ $steps == *' exec '* ]]; then
    sshd_hosts 30 "$lab_directory/many.yaml"
    # The hosts share the agent's directory.
    timed groundwork exec -i "$lab_directory/many.yaml" --limit host1 -- true
    exec_beside_ansible 10 "$lab_directory/many.yaml"
  fi
  comparisons "$(versions)"
}

cluster_with_viewer() {
  require_ansible
  lab_is_ours=yes
  lab down
  lab up 3 --include python3
  read_lab
  # The lab starts brokers without Java's optimizing compiler, which makes TLS many times slower.
  sed -i 's/-XX:TieredStopAtLevel=1 //' "$lab_directory"/java/*.env
  ssh-keygen -q -t ed25519 -N '' -f "$lab_directory/monitor"
  sed -i '/^components:$/a\  viewers: {keys: {monitor: monitor.pub}}' "$inventory"
  cp "$inventory" "$lab_directory/without-users.yaml"
  timed groundwork install -i "$inventory"
  printf '%s\n' security.protocol=SSL ssl.{key,trust}store.type=PEM ssl.keystore.location=/etc/kafka/host.pem \
    ssl.truststore.location=/etc/kafka/authority.pem | on 0 'cat >client.properties'
}

# grow_to SCALE: gives the cluster 100 users and 50 partitions, times the scale.
grow_to() {
  awk -v count=$((100 * $1)) '{ print } /^components:$/ {
    print "  security:\n    users:"
    for (i = 1; i <= count; i++) printf "      app%d: {topics: {app%d-*: [read, write]}, groups: [app%d]}\n", i, i, i
  }' "$lab_directory/without-users.yaml" >"$inventory"
  timed groundwork install -i "$inventory"
  echo "bench: install that creates the users: $millis ms" >&2
  grow_partitions "$1"
}

# grow_partitions SCALE: to 50 partitions, and from those to 500.
grow_partitions() {
  timed groundwork kafka -i "$inventory" topics --create --topic "wide-$1" --partitions $(($1 == 1 ? 50 : 450)) --replication-factor 3
}

# exec_beside_ansible SCALE INVENTORY
exec_beside_ansible() {
  local scale=$1 runs=$(($1 == 1 ? 3 * runs : 1)) check=(expect_lines "${#addresses[@]}" ' | rc=0 ')
  local ansible=(ansible all -i "$(printf '%s,' "${addresses[@]}")" --forks 32 --become -u vagrant --private-key "$lab_directory/id_ed25519"
    "--ssh-common-args=-o UserKnownHostsFile=$lab_directory/known_hosts -o IdentitiesOnly=yes" -m command -a 'uname -r')
  local new="\`exec\`, beside \`ansible -m command\`" kept='the same, if Ansible is still logged in'
  by_hand "$new" env ANSIBLE_SSH_ARGS=-C "${ansible[@]}"
  timed "${ansible[@]}"
  by_hand "$kept" "${ansible[@]}"
  check=(expect_lines 1 "^Succeeded on ${#addresses[@]} of")
  by_groundwork "$new" exec -i "$2" -- uname -r
  ours[$scale$kept]=${ours[$scale$new]} memory[$scale$kept]=${memory[$scale$new]}
}

commands_kafka() {
  local count=$((10000 * scale)) topic=messages-$scale input check
  check=(expect_lines $((50 * scale)) 'Topic: wide-.*Partition: ')
  beside_tool topics --describe --topic 'wide-.*'
  timed groundwork kafka -i "$inventory" topics --create --topic "$topic" --partitions 1 --replication-factor 3
  input=$lab_directory/messages check=(true)
  head -c $((750 * count)) /dev/urandom | base64 -w 1000 >"$input"
  beside_tool console-producer --topic "$topic"
  input=/dev/null check=(expect_lines "$count" '^[A-Za-z0-9+/]\+$')
  beside_tool console-consumer --topic "$topic" --partition 0 --offset 0 --max-messages "$count"
}

# beside_tool TOOL ARGUMENTS…
beside_tool() {
  local title="\`kafka $1\`, beside the tool over ssh"
  by_hand "$title" on 0 "sudo JAVA_HOME=/opt/jdk/$jdk_version /opt/kafka/current/bin/kafka-$1.sh --bootstrap-server ${addresses[0]}:9095 \
    --command-config client.properties $(printf '%q ' "${@:2}")"
  by_groundwork "$title" kafka -i "$inventory" "$@"
}

commands_logs() {
  local count=$((20000 * scale)) check
  local all="\`logs\`, beside ssh, journalctl and \`sort -m\`" some="\`logs --grep\`, beside the same with grep"
  on_all write_log
  check=(expect_lines $((3 * count)) ' #[0-9]*$')
  by_hand "$all" logs_by_hand cat
  by_groundwork "$all" logs -i "$inventory" --only kafka
  check=(expect_lines 3 ' #20000$')
  by_hand "$some" logs_by_hand "grep -F ' #20000'"
  by_groundwork "$some" logs -i "$inventory" --only kafka --grep ' #20000'
}

# write_log INDEX: gives a broker a rotated log that begins 40 minutes ago. It repeats the lines that this broker has really logged.
write_log() {
  local began=$((EPOCHSECONDS - 2400))
  on "$1" 'sudo cat /var/log/kafka/server.log' | python3 -c '
import itertools, re, sys, time
began, count = int(sys.argv[1]), int(sys.argv[2])
lines = [line[24:].rstrip() for line in sys.stdin if re.match(r"\d{4}-.*\)$", line) and not re.search("(?i)token|secret|credential|password", line)]
for i, line in zip(range(1, count + 1), itertools.cycle(lines)):
    print(time.strftime("%F %T", time.gmtime(began + i // 1000)) + ",%03d %s #%d" % (i % 1000, line, i))' "$began" "$count" |
    on "$1" "sudo sh -c 'cat >/var/log/kafka/server.log.1 && touch -d @$((began + count / 1000 + 1)) /var/log/kafka/server.log.1'"
}

# logs_by_hand FILTER
logs_by_hand() {
  local read="{ sudo cat /var/log/kafka/server.log.1 /var/log/kafka/server.log; sudo journalctl -q -u kafka --since -1h; } | $1"
  LC_ALL=C sort -m <(on 0 "$read") <(on 1 "$read") <(on 2 "$read")
}

commands_viewer() {
  local title="a viewer's \`status\`, beside the operator's" check=(true)
  by_hand "$title" groundwork status -i "$inventory"
  by_groundwork "$title" status -i "$inventory" --viewer "$lab_directory/monitor"
}

commands_plan() {
  local title="\`plan\` with users, beside \`plan\` without" check=(true)
  theirs[$scale$title]=$plan_without_users
  [ "$scale" != 1 ] || titles+=("$title")
  by_groundwork "$title" plan -i "$inventory"
}
