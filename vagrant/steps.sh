# shellcheck shell=bash
# What the checks with named steps share. A check sets name and steps, and has the function inventory and a function step_NAME for each step.
# After a failure, its lab stays for inspection: name the remaining steps to continue with it.
# shellcheck disable=SC2154
vagrant=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
directory=${GROUNDWORK_LABS:-/var/lib/groundwork-lab}/$name

lab() { "$vagrant/nspawn/lab" --name "$name" "$@"; }
address() { sed -nE "s/^  $1: \{address: ([0-9.]+)[,}].*/\1/p" "$directory/hosts.yaml"; }
fail() { echo "${0##*/}: $1" >&2 && exit 3; }

# on NODE SCRIPT: runs it as root.
on() { lab enter "$1" bash -euo pipefail -c "$2"; }

# want NAME=VALUE…: sets variables of the inventory, for later calls, too.
want() {
  printf 'declare -g %q\n' "$@" >>"$directory/wanted"
  declare -g "$@"
}

groundwork() {
  inventory >"$directory/check.yaml"
  "$vagrant/../groundwork" "$@" -i "$directory/check.yaml"
}

# ends_with EXIT PATTERN ARGUMENTS…: the command must end with this code, and print this.
ends_with() {
  local exit=0
  groundwork "${@:3}" >"$directory/output" 2>&1 || exit=$?
  cat "$directory/output"
  [ "$exit" -eq "$1" ] || fail "exit $exit instead of $1: ${*:3}"
  tr -s '\n ' ' ' <"$directory/output" | grep -E -- "$2" >/dev/null || fail "'$2' is missing: ${*:3}"
}

# refused CHECK ARGUMENTS…: this check must refuse the command.
refused() {
  ends_with 3 "\"check\":\"$1\",\"level\":\"error\"" "${@:2}" --output json | grep '"level":"error"'
  grep '^{' "$directory/output" | tail -n 1 | grep '"changed":0,'
}

# eventually SECONDS COMMAND…
eventually() {
  local limit=$((SECONDS + $1))
  until "${@:2}" >"$directory/attempt" 2>&1; do
    [ "$SECONDS" -lt "$limit" ] || fail "not within $1 s: ${*:2}: $(tail -n 3 "$directory/attempt")"
    sleep 1
  done
}

# run_steps [STEP…]: all steps by default. After each, calls the function after_step if there is one, with the step and its start.
run_steps() {
  local step began
  [ $# -gt 0 ] || set -- "${steps[@]}"
  for step; do
    [[ " ${steps[*]} " == *" $step "* ]] || { echo "${0##*/}: the steps are: ${steps[*]}" >&2 && exit 5; }
  done
  if [ "$1" = "${steps[0]}" ]; then
    lab down
  elif [ -f "$directory/wanted" ]; then
    # shellcheck source=/dev/null
    . "$directory/wanted"
  fi
  for step; do
    printf '\n=== %s · %s s\n' "$step" "$SECONDS"
    began=$EPOCHSECONDS
    "step_$step"
    ! declare -F after_step >/dev/null || after_step "$step" "$began"
  done
  [ "$step" != "${steps[-1]}" ] || lab down
  printf '\n=== passed · %s s\n' "$SECONDS"
}
