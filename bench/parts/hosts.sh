# shellcheck shell=bash
# A second run on 200 hosts without components, beside a login to each of them with OpenSSH's client.
# shellcheck disable=SC2154

hosts() {
  local count=200 many=$lab_directory/many.yaml logins=() clients=() ours=() controller=() memory=() i
  sshd_hosts "$count" "$many"
  install_on_all
  for ((i = 0; i < runs; i++)); do
    with_usage xargs -a "$lab_directory/addresses" -P 32 -I ADDRESS "${ssh_client[@]}" vagrant@ADDRESS true
    logins+=("$millis") clients+=("$processor_millis")
    with_usage "$root/groundwork" install -i "$many" --output json
    grep -q "\"event\":\"summary\".*\"hosts\":$count,.*\"changed\":0," "$log" || { echo 'bench: the second run changed something' >&2; exit 1; }
    ours+=("$millis") controller+=("$processor_millis") memory+=("$megabytes")
  done
  echo "bench: logins: ${logins[*]} ms, their clients: ${clients[*]} ms; second run: ${ours[*]} ms, its processor time: ${controller[*]} ms" >&2
  table "$(groundwork --version | head -n 1), $(ssh -V 2>&1 | cut -d' ' -f1)" 'Second run' "$count logins" Ratio Target
  compared time "$(median "${ours[@]}")" "$(median "${logins[@]}")" 1.5
  compared "processor time of Groundwork, and of OpenSSH's clients" "$(median "${controller[@]}")" "$(median "${clients[@]}")" 0.3
  row "Groundwork's memory" "$(median "${memory[@]}") MB" – – 'at most 512 MB'
}

# compared TITLE OURS THEIRS TARGET
compared() { row "$1" "$(seconds "$2")" "$(seconds "$3")" "$(fraction "$2" "$3")" "at most $4"; }

# sshd_hosts N INVENTORY: starts N hosts that run only sshd, as copies of a host of the lab, and writes their inventory.
sshd_hosts() {
  local template=$lab_directory/template network i directory
  new_lab 1
  lab stop node1
  mkdir -p "$template/agent"
  cp -a "$lab_directory/nodes/node1/root" "$template/root"
  network=${addresses[0]%.*} addresses=()
  sed -i '/^components:$/,$d' "$inventory"
  echo 'hosts:' >>"$inventory"
  cp "$inventory" "$2"
  for ((i = 1; i <= $1; i++)); do
    directory=$lab_directory/sshd/host$i
    addresses+=("$network.$((20 + i))")
    mkdir -p "$directory"
    ssh-keygen -q -t ed25519 -N '' -C '' -f "$directory/host_key"
    echo "${addresses[-1]} $(<"$directory/host_key.pub")" >>"$lab_directory/known_hosts"
    echo "  host$i: {address: ${addresses[-1]}}" >>"$2"
    echo "$template $directory gw-$lab_name ${addresses[-1]}/24"
  done >"$lab_directory/sshd-hosts"
  # In the control group of the stopped host, so that they end with the lab.
  setsid -f "$root/vagrant/nspawn/lib/in-group" "groundwork-lab-$lab_name-node1" \
    xargs -a "$lab_directory/sshd-hosts" -P 0 -L 1 "$here/sshd-host" </dev/null >"$lab_directory/sshd.log" 2>&1
  ports_answer 22 "${addresses[@]}" || { tail "$lab_directory/sshd.log" >&2; exit 1; }
  printf '%s\n' "${addresses[@]}" >"$lab_directory/addresses"
}

# Leaves the hosts as a first run would, but faster: installs one, and gives all its /etc/hosts with all names.
# They share the agent's directory.
install_on_all() {
  local entries text file i
  echo "  host1: {address: ${addresses[0]}}" >>"$inventory"
  timed groundwork install -i "$inventory"
  entries=$(for i in "${!addresses[@]}"; do printf '%s\thost%d\n' "${addresses[i]}" $((i + 1)); done | LC_ALL=C sort)
  text=$(<"$lab_directory/sshd/host1/upper/etc/hosts")
  for file in "$lab_directory"/sshd/*/upper/etc/hosts; do echo "${text/"${addresses[0]}"$'\t'host1/$entries}" >"$file"; done
}
