# shellcheck shell=bash
# An install that upgrades a chart with 20 and with 200 objects, beside helm's upgrade of the same chart.
# shellcheck disable=SC2034,SC2154

chart() {
  local scale titles=() check files colour=0 charted=$lab_directory/charted.yaml helm='sudo /usr/local/bin/helm --kubeconfig /etc/kubernetes/admin.conf'
  local -A ours theirs memory
  local changed="\`install\` with another value, beside \`helm upgrade --wait\`" same="\`install\` without a change, beside the same"
  files=$("$root/vagrant/kubernetes/chart-files")
  lab_is_ours=yes
  lab down
  lab up 1 --kubernetes --repository
  read_lab
  for scale in 1 10; do
    many_objects $((10 * scale))
    next_colour
    timed groundwork install -i "$charted" --yes
    on 0 'cat >shop.tgz' <"$lab_directory/shop.tgz"
    timed on 0 "$helm upgrade --install twin shop.tgz --namespace twin --create-namespace --wait"
    check=(has_colour twin)
    by_hand "$changed" upgrade_by_helm
    check=(has_colour shop)
    prepare=next_colour by_groundwork "$changed" install -i "$charted"
    by_groundwork "$same" install -i "$charted"
    theirs[$scale$same]=${theirs[$scale$changed]}
  done
  titles+=("$same")
  comparisons "$(groundwork --version | head -n 1), helm $(on 0 "$helm version --template '{{.Version}}'")"
}

# many_objects N: packs a chart with N ConfigMaps and N Deployments. They have no pods, whose start would hide the tools' time.
many_objects() {
  mkdir -p "$lab_directory/shop/templates"
  echo "{apiVersion: v2, name: shop, version: $1.0.0}" >"$lab_directory/shop/Chart.yaml"
  cat >"$lab_directory/shop/templates/all.yaml" <<END
{{- range until $1 }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: shop{{ . }}}
data: {colour: "{{ \$.Values.colour }}"}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop{{ . }}}
spec:
  replicas: 0
  selector: {matchLabels: {app: shop{{ . }}}}
  template:
    metadata: {labels: {app: shop{{ . }}}}
    spec: {containers: [{name: shop, image: "shop:1"}]}
{{- end }}
END
  timed "$files/helm-4/helm" package "$lab_directory/shop" --destination "$lab_directory"
  mv "$lab_directory/shop-$1.0.0.tgz" "$lab_directory/shop.tgz"
}

# Writes the lab's inventory with the chart in place of Kafka, and with a new value.
next_colour() {
  local archive=("$files"/helm-*.tar.gz)
  colour=$((colour + 1))
  sed -E "/^  kubernetes-storage:/,/^hosts:/{/^hosts:/!d}; s/roles: \[kubeadm[^]]*\]/roles: [kubeadm]/; s/node: control-plane/&, workloads: true/
    /^    archives:/a\\      - {name: helm, archive: ${archive[0]}}
    /^    cluster:/a\\      manifests: {shop: {chart: shop.tgz, namespace: shop, values: {colour: c$colour}}}" "$inventory" >"$charted"
}

upgrade_by_helm() { on 0 "$helm upgrade twin shop.tgz --namespace twin --set colour=c$((++colour)) --wait"; }

# has_colour NAMESPACE: all ConfigMaps there must have the last value.
has_colour() {
  timed on 0 "sudo /usr/local/bin/kubectl --kubeconfig /etc/kubernetes/admin.conf get configmaps --namespace $1 -o yaml"
  expect_lines $((10 * scale)) "^    colour: c$colour\$"
}
