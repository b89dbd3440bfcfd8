# shellcheck shell=bash
# Packages with the real programs of Kubernetes, in signed repositories that are laid out like the official ones; and keepalived.
# shellcheck disable=SC2154

# pack PROGRAM VERSION DIRECTORY
pack() {
  local root=$directory/package units=$directory/package/usr/lib/systemd/system
  install -D -t "$root/usr/bin" "$("$here/download" "$2")/$1"
  install -D -m 0644 /dev/stdin "$root/DEBIAN/control" <<END
Package: $1
Version: $2-1.1
Architecture: $(dpkg --print-architecture)
Maintainer: Groundwork lab <lab@groundwork.invalid>
Description: $1 for the lab
END
  [ "$1" != kubelet ] || install -D -m 0644 -t "$units" "$vagrant/packages/standin/kubelet.service"
  [ "$1" != kubeadm ] || install -D -m 0644 /dev/stdin "$units/kubelet.service.d/10-kubeadm.conf" < <(
    sed 's,/etc/sysconfig/,/etc/default/,
      s,^ExecStart=/usr/bin/kubelet,& --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf,' \
      "$vagrant/packages/standin/10-kubeadm.conf"
  )
  dpkg-deb --build --root-owner-group -Znone "$root" "$3"
  rm -r "$root"
}

# make_packages VERSION…: the key was made three days ago. expired.key is its first copy, which was valid for one day.
make_packages() {
  local packages=$directory/nfs/packages each program out fingerprint
  local -x GNUPGHOME=$directory/gnupg
  install -d -m 0755 "$packages"
  install -d -m 0700 "$GNUPGHOME"
  gpg --batch --quiet --passphrase '' --faked-system-time $((EPOCHSECONDS - 3 * 86400)) --quick-generate-key 'Groundwork lab' rsa2048 sign 1d
  gpg --armor --export >"$packages/expired.key"
  fingerprint=$(gpg --with-colons --list-keys | awk -F: '$1 == "fpr" { print $10 }')
  gpg --batch --quiet --quick-set-expire "$fingerprint" 1y
  gpg --armor --export >"$packages/Release.key"
  for each; do
    out=$packages/v${each%.*}/deb
    install -d "$out"
    for program in kubeadm kubelet kubectl; do pack $program "$each" "$out"; done
    (cd "$out" && apt-ftparchive packages . >Packages && apt-ftparchive release . | gpg --batch --clearsign >../InRelease && mv ../InRelease .)
  done
  gpgconf --kill all
  install -d "$packages/keepalived/partial"
  apt-get -qqy install --download-only --no-install-recommends -o Dir::Cache::archives="$packages/keepalived" -o Dir::Cache::pkgcache= \
    -o Dir::State::status="$directory/nodes/node1/root/var/lib/dpkg/status" -o APT::Sandbox::User=root keepalived
}

# keep_address NODE: the first host by name whose API server listens has the virtual address.
keep_address() {
  on "$1" "install -D -m 0644 /dev/stdin /etc/keepalived/keepalived.conf && dpkg -i $shared/packages/keepalived/*.deb >/dev/null &&
    systemctl start keepalived" <<END
vrrp_script api {
  script "/usr/bin/nc -z 127.0.0.1 6443"
  user nobody
}
vrrp_instance endpoint {
  interface host0
  virtual_router_id 51
  priority $((100 - ${1#node}))
  virtual_ipaddress {
    $(virtual_address)
  }
  track_script {
    api
  }
}
END
}
