# shellcheck shell=bash
# The bytes that a first installation sends from this machine, with download: here and with download: hosts.
# shellcheck disable=SC2154

download() {
  local from_here own_here from_hosts own_hosts by_hosts=$lab_directory/download.yaml
  export MIRROR_PASSWORD=secret-of-the-mirror
  lab_with_mirror
  count_installation "$inventory"
  from_here=$sent own_here=$programs
  unchanged_by "$by_hosts"

  lab_with_mirror
  count_installation "$by_hosts"
  from_hosts=$sent own_hosts=$programs
  unchanged_by "$inventory"
  [ $((from_hosts * 100)) -le $((own_hosts * 105)) ] || { echo "bench: $from_hosts bytes were sent, $own_hosts are programs" >&2; exit 1; }

  table "$(groundwork --version | head -n 1), Kafka $kafka_version" 'download: here' 'download: hosts' Target
  row 'bytes on the bridge, for three hosts' "$(as_megabytes "$from_here")" "$(as_megabytes "$from_hosts")" –
  row "Groundwork's own programs" "$(as_megabytes "$own_here")" "$(as_megabytes "$own_hosts")" –
  row ratio "$(fraction "$from_here" "$own_here")" "$(fraction "$from_hosts" "$own_hosts")" 'at most 1.05'
}

as_megabytes() { echo "$((($1 + 500000) / 1000000)) MB"; }

# count_installation INVENTORY: sets sent to the bytes that this machine has put on the bridge, and programs to the sizes of the agents
# and probes in the run's log.
count_installation() {
  local counter=/sys/class/net/gw-$lab_name/statistics/tx_bytes before
  before=$(<"$counter")
  XDG_STATE_HOME=$lab_directory/state timed groundwork install -i "$1"
  sent=$(($(<"$counter") - before))
  programs=$(sed -nE 's/.*"what":"the (agent|probe)","bytes":([0-9]+).*/\2/p' "$lab_directory"/state/groundwork/runs/*.jsonl |
    awk '{ sum += $1 } END { printf "%.0f", sum }')
  echo "bench: $1: $sent bytes in $millis ms" >&2
  ! grep -rqF "$MIRROR_PASSWORD" "$log" "$lab_directory/state" || { echo 'bench: the password is in the output' >&2; exit 1; }
}

# unchanged_by INVENTORY: fails if an installation changes anything.
unchanged_by() {
  timed groundwork install -i "$1" --output json
  grep -q '"event":"summary".*"changed":0,' "$log" || { echo "bench: switching to $1 has changed the hosts" >&2; exit 1; }
}

# Creates three bare hosts, a mirror with a proxy whose authority they trust, and the inventory download.yaml. The mirror is in the
# network of a fourth host, so its bytes do not come from this machine's end of the bridge.
lab_with_mirror() {
  local name pem=$lab_directory/mirror.pem login=bench:$MIRROR_PASSWORD
  new_lab 4
  sed -i '/^  node4: /d' "$inventory"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=mirror.test \
    -addext subjectAltName=DNS:mirror.test -keyout "$pem" -out "$lab_directory/mirror.crt" 2>"$log"
  cat "$lab_directory/mirror.crt" >>"$pem"
  for name in node1 node2 node3; do
    lab enter "$name" sh -c 'cat >/usr/local/share/ca-certificates/mirror.crt' <"$lab_directory/mirror.crt"
    timed lab enter "$name" update-ca-certificates
  done
  tar -ch --transform 's|.*/||' -P "$here/mirror" "$pem" "$jdk_archive" "$kafka_archive" | lab enter node4 tar -x -C /srv
  lab enter node4 systemd-run --quiet python3 /srv/mirror /srv /srv/mirror.pem "$login"
  ports_answer 3128 "${addresses[3]}"
  # shellcheck disable=SC2016 # the inventory's own ${env:…}
  login='bench:${env:MIRROR_PASSWORD}'
  sed -E -e "s|^    archive: .*/(.*)|    archive: \"https://$login@mirror.test/\\1\"\\n    download: hosts|" \
    -e "s|^components:|&\\n  baseline: {proxy: \"http://$login@${addresses[3]}:3128\"}|" "$inventory" >"$lab_directory/download.yaml"
}
