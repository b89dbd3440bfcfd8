# shellcheck shell=bash
# The company's servers: Vault, Keycloak, Samba, HAProxy, Squid, and a stand-in for Microsoft's providers. They run in a network namespace
# that reaches only the lab, and so do Groundwork and the clients. Only there are the names below example.test known.
# shellcheck disable=SC2154

namespace=groundwork-company network=10.77.20 company=10.77.20.100

# office COMMAND…: runs it in the company's network.
office() {
  # shellcheck disable=SC2016 # for the inner shell
  ip netns exec "$namespace" sh -c 'mount --bind "$0" /etc/hosts && exec "$@"' "$state/hosts" \
    env VAULT_ADDR=http://127.0.0.1:8200 VAULT_TOKEN="${vault_token:-lab}" PATH="$servers/vault/bin:$PATH" "$@"
}

debian() { office chroot "$state/root" "$@"; }
vault() { office vault "$@"; }
listens() { [ -n "$(office ss -Hltn "sport = $1")" ]; }

# serve NAME PORT COMMAND…: starts a server, and waits for its port.
serve() {
  (cd "$state" && "${@:3}") </dev/null &>"$state/$1.log" &
  until listens "$2"; do
    kill -0 $! || { cat "$state/$1.log" && return 3; }
    sleep 0.3
  done
}

servers_up() {
  servers_down
  install -d -m 0700 "$state"
  install -d "$state"/{root,upper,work}
  mount -t overlay overlay -o "lowerdir=$servers/root,upperdir=$state/upper,workdir=$state/work" "$state/root"
  mount -t proc proc "$state/root/proc"
  ip netns add "$namespace"
  ip link add gw-office type veth peer name eth0 netns "$namespace"
  ip link set gw-office up
  printf '%s\n' 'link set lo up' 'link set eth0 up' "address add $company/24 dev eth0" | ip -n "$namespace" -batch -
  {
    echo "127.0.0.1 localhost $HOSTNAME"
    echo "$company login.example.test kafka.example.test"
    for i in 1 2 3; do echo "$network.1$i node$i.example.test"; done
  } | tee "$state/hosts" >"$state/root/etc/hosts"
  openssl rand -hex 16 >"$state/secret"
  vault_up
  samba_up
  proxies_up
  serve microsoft 443 office "$programs/node/bin/node" "$here/microsoft.js"
  keycloak_up
  touch "$state/ready"
}

servers_down() {
  if [ -e "/run/netns/$namespace" ]; then
    ip netns pids "$namespace" | xargs -r kill -KILL
    ip link delete gw-office
    ip netns delete "$namespace"
  fi
  ! mountpoint -q "$state/root" || umount --lazy "$state/root"
  rm -rf --one-file-system "$state"
}

vault_up() {
  serve vault 8200 office vault server -dev -dev-root-token-id=lab -dev-no-store-token
  await vault kv put -mount=secret kafka check="$(<"$state/secret")" alice='from Vault; "1"'
  vault_authority first rsa
  vault_authority second ec
  vault_issue provider common_name=login.example.test "ip_sans=$company"
  vault_issue billing common_name=billing
}

# vault_authority NAME KEY_TYPE: a root in NAME.crt, and its intermediate at the path NAME.
vault_authority() {
  vault secrets enable -path="$1-root" -max-lease-ttl=87600h pki
  vault secrets enable -path="$1" -max-lease-ttl=43800h pki
  vault write -field=certificate "$1-root/root/generate/internal" common_name="Example $1 root" key_type="$2" ttl=87600h >"$state/$1.crt"
  vault write -field=csr "$1/intermediate/generate/internal" common_name="Example $1 issuing" key_type="$2" |
    vault write -field=certificate "$1-root/root/sign-intermediate" csr=- format=pem_bundle ttl=43800h |
    vault write "$1/intermediate/set-signed" certificate=-
  vault write "$1/roles/kafka" allow_any_name=true organization=Example ttl=2160h
} >/dev/null

# vault_issue FILE PARAMETER…
vault_issue() {
  vault write -format=json first/issue/kafka private_key_format=pkcs8 "${@:2}" >"$state/issued.json"
  jq -r .data.private_key "$state/issued.json" >"$state/$1.key"
  jq -r '.data | .certificate, .issuing_ca' "$state/issued.json" >"$state/$1.crt"
}

# The accounts of node1 and node2 have their principal as login name, as after ktpass. That of node3 has it only as a service's name.
samba_up() {
  local node principal
  rm "$state/root/etc/samba/smb.conf"
  debian samba-tool domain provision --quiet --realm=EXAMPLE.TEST --domain=EXAMPLE --host-name=dc1 --dns-backend=NONE \
    --option='vfs objects = dfs_samba4 acl_xattr xattr_tdb'
  for node in node1 node2 node3; do
    principal=kafka/$node.example.test
    debian samba-tool user create "kafka-$node" --random-password
    debian samba-tool spn add "$principal" "kafka-$node"
    [ $node = node3 ] || account "kafka-$node" userPrincipalName "$principal@EXAMPLE.TEST"
    account "kafka-$node" msDS-SupportedEncryptionTypes 24
    debian samba-tool user setpassword "kafka-$node" --random-password
    debian samba-tool domain exportkeytab "/srv/$node.keytab" --principal="$principal"
  done
  debian samba-tool user create etl "Aa-$(<"$state/secret")"
  debian samba-tool domain exportkeytab /srv/etl.keytab --principal=etl
  kdc_clock +0
  # shellcheck disable=SC2016 # the loader fills it in
  serve samba 88 debian env LD_PRELOAD='/usr/$LIB/faketime/libfaketime.so.1' FAKETIME_NO_CACHE=1 \
    samba --foreground --debug-stdout --model=single --option='server services = kdc'
}

# account NAME ATTRIBUTE VALUE
account() {
  printf '%s\n' "dn: CN=$1,CN=Users,DC=example,DC=test" 'changetype: modify' "replace: $2" "$2: $3" |
    debian ldbmodify -H /var/lib/samba/private/sam.ldb
}

kdc_clock() { echo "$1" >"$state/root/etc/faketimerc"; }

proxies_up() {
  {
    printf '%s\n' global 'maxconn 200' defaults 'mode tcp' 'timeout connect 5s' 'timeout client 10m' 'timeout server 10m'
    for i in 1 2 3; do printf '%s\n' "listen node$i" "bind :1909$i" "server node$i $network.1$i:9098"; done
  } >"$state/root/srv/haproxy.cfg"
  serve haproxy 19093 debian haproxy -f /srv/haproxy.cfg
  printf '%s\n' 'http_port 3128' 'http_access allow all' 'pinger_enable off' 'dns_nameservers 127.0.0.1' 'max_filedescriptors 1024' \
    >"$state/root/etc/squid/squid.conf"
  install -d -m 1777 "$state/root/dev/shm"
  serve squid 3128 debian squid -N
}

# The client 'plain' is as Keycloak creates it. The others have a mapper for the audience.
keycloak_up() {
  cp -a "$servers/keycloak" "$state"
  install -d "$state/keycloak/data/import"
  jq -n --arg secret "$(<"$state/secret")" '{realm: "prod", enabled: true, clients: [("orders", "kafka-check", "plain") | {
    clientId: ., secret: $secret, serviceAccountsEnabled: true,
    protocolMappers: [select(. != "plain") | {name: "kafka", protocol: "openid-connect", protocolMapper: "oidc-audience-mapper",
      config: {"included.custom.audience": "kafka", "access.token.claim": "true"}}]}]}' >"$state/keycloak/data/import/prod-realm.json"
  serve keycloak 8443 office env JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1 keycloak/bin/kc.sh start --optimized --import-realm --cache=local \
    --hostname="https://$company:8443" --https-certificate-file="$state/provider.crt" --https-certificate-key-file="$state/provider.key"
  await office curl -fsS --cacert "$state/first.crt" "https://$company:8443/realms/prod/.well-known/openid-configuration"
}
