# shellcheck shell=bash
# bundle with 12 and with 120 downloads of 5 MB, beside curl, tar and sha512sum. Needs no lab.
# shellcheck disable=SC2030,SC2031,SC2034,SC2154

bundle() (
  local scale titles=() check=(true) work port server
  local -A ours theirs memory
  local first="\`bundle\`, beside curl, tar and sha512sum" cached='from the cache, beside tar and sha512sum' again='again, beside sha512sum'
  work=$(mktemp -d)
  mkdir "$work/site"
  exec 3< <(exec python3 -u -m http.server --bind 127.0.0.1 --directory "$work/site" 0 2>/dev/null)
  server=$!
  trap 'kill "$server"; rm -rf "$work"' EXIT
  read -r -u 3 _ _ _ _ _ port _
  export XDG_CACHE_HOME=$work/cache no_proxy=127.0.0.1
  for scale in 1 10; do
    [ "$scale" = 1 ] || runs=1
    many_downloads $((12 * scale)) >"$work/hosts.yaml"
    prepare=without_cache by_groundwork "$first" bundle -i "$work/hosts.yaml" -o "$work/offline"
    prepare=without_bundle by_groundwork "$cached" bundle -i "$work/hosts.yaml" -o "$work/offline"
    by_groundwork "$again" bundle -i "$work/hosts.yaml" -o "$work/offline"
    timed groundwork validate -i "$work/hosts.yaml" --bundle "$work/offline"
    [ "$(find "$work/offline/files" -name 'program*' | wc -l)" -eq $((12 * scale)) ]
    by_hand "$first" download_and_pack
    by_hand "$cached" pack_by_hand
    by_hand "$again" find "$work/offline" -type f -exec sha512sum {} +
  done
  comparisons "$(groundwork --version | head -n 1)"
)

# many_downloads N: puts N tarballs on the server, and prints an inventory that gives three of them to each host.
many_downloads() {
  local i=0 name
  printf '%s\n' 'cluster: offline' 'components: {kubeadm: {version: 1.34.3}}' hosts:
  while [ $i -lt "$1" ]; do
    printf '  node%d:\n    address: node%d.example.com\n    roles: [kubeadm]\n    kubeadm:\n      archives:\n' $i $i
    for name in kubeadm kubelet kubectl; do
      i=$((i + 1))
      head -c 5000000 /dev/urandom >"$work/$name"
      tar -C "$work" -c "$name" | gzip -1 >"$work/site/program$i"
      echo "        - {name: $name, archive: 'http://127.0.0.1:$port/program$i', sha512: $(sha512sum <"$work/site/program$i" | cut -d' ' -f1)}"
    done
  done
}

without_bundle() { rm -rf "$work/offline"; }

without_cache() { rm -rf "$work/offline" "$work/cache"; }

download_and_pack() { curl -fsS --create-dirs -o "$work/fetched/#1" "http://127.0.0.1:$port/program[1-$((12 * scale))]" && pack_by_hand; }

pack_by_hand() { tar -C "$work" -cf "$work/offline.tar" fetched offline/groundwork && sha512sum "$work/offline.tar"; }
