# shellcheck shell=bash
# The processor time of validate for large inventories, and for input above the limits. Needs no lab.
# shellcheck disable=SC2154

# many_brokers N [OWN]: an inventory with a block for each of N brokers, which share 100 properties. OWN is added to each broker's settings.
many_brokers() {
  cat <<'YAML'
cluster: large
components:
  jdk: {archive: "https://example.com/jdk-25.tar.gz"}
  kafka:
    version: 4.4.0
    archive: https://example.com/kafka_2.13-4.4.0.tgz
    properties:
      authorizer.class.name: com.example.Authorizer
YAML
  seq -f '      example.setting%g: value' 99
  echo 'hosts:'
  echo '  c[1-3]: {address: 10.0.0.1-3, roles: [kafka-controller], kafka-controller: {id: 90001-90003}}'
  seq "$1" | sed "s/.*/  k&: {address: k&.example.com, roles: [kafka], kafka: {id: &${2:-}}}/"
}

# Aliases that would expand to nine to the power of twelve values.
many_aliases() {
  local level
  echo 'x-0: &a0 [x]'
  for level in {1..12}; do
    echo "x-$level: &a$level [$(printf "*a$((level - 1)), %.0s" {1..9})]"
  done
}

# validate_time EXIT: sets millis to the median processor time of validate for the inventory on standard input, with a heap of 512 MB.
validate_time() {
  local file spent status times=() TIMEFORMAT='%3U %3S'
  file=$(mktemp)
  cat >"$file"
  while [ ${#times[@]} -lt "$runs" ]; do
    status=0
    spent=$({ time JAVA_TOOL_OPTIONS=-Xmx512m groundwork validate -i "$file" >"$log" 2>&1; } 2>&1) || status=$?
    [ "$status" = "$1" ] || { tail -n 20 "$log" >&2; echo "bench: validate exited with $status" >&2; exit 1; }
    spent=${spent//[.,]/}
    times+=($((10#${spent% *} + 10#${spent#* })))
  done
  rm "$file"
  millis=$(median "${times[@]}")
}

# hosts_row TITLE [OWN]: compares 5,000 hosts with 1,000.
hosts_row() {
  local few
  validate_time 0 < <(many_brokers 1000 "${2:-}")
  few=$millis
  validate_time 0 < <(many_brokers 5000 "${2:-}")
  row "$1" "$(seconds "$few")" "$(seconds "$millis")" "$(ratio "$millis" "$few")"
}

inventory() {
  table 'Processor time of validate' '1,000 hosts' '5,000 hosts' 'Ratio (target: at most 6)'
  hosts_row '100 shared properties'
  hosts_row 'and one of its own for each host' ', properties: {num.io.threads: 16}'
  echo
  table 'Input above a limit' 'Processor time of the refusal (target: at most 2 s)'
  validate_time 5 < <(echo 'hosts: {"a[1-20000]": {}, "b[1-20000]": {}}')
  row '40,000 hosts in ranges' "$(seconds "$millis")"
  validate_time 5 < <(many_brokers 21000)
  row '21,000 hosts, each with its own block' "$(seconds "$millis")"
  validate_time 5 < <(many_aliases)
  row 'aliases of aliases' "$(seconds "$millis")"
}
