#!/bin/bash
# cluster.sh PROGRAMS FOLDER IMAGE...
# A Kubernetes of one node for tests, with the given images of the Docker engine. It has a network, mounts and processes of its own,
# so it changes nothing on this machine, and ends when its standard input does. PROGRAMS is a conda environment with kubernetes-server,
# kubernetes-client, etcd and cni-plugins. It prints "ready"; then FOLDER/enter COMMAND runs a command that reaches it.
set -eu
programs=$1 folder=$2
export PATH=$programs/bin:$PATH:/usr/sbin KUBECONFIG=$folder/admin.conf
cd "$folder"

if [ $$ != 1 ]; then
  docker save -o images.tar minos-tools "${@:3}"
  unshare --net --mount --pid --fork --kill-child --mount-proc bash "$0" "$@" <&0 &
  printf '#!/bin/sh\nPATH="%s:$PATH" KUBECONFIG="${KUBECONFIG:-%s}" exec nsenter --net=/proc/%s/ns/net "$@"\n' \
    "$programs/bin" "$KUBECONFIG" $! >enter
  chmod +x enter
  ln -sf /proc/$!/root/run/containerd/containerd.sock containerd.sock
  wait || true
  rmdir /tmp/hostpath_pv 2>/dev/null || true
  rm -rf containerd volumes
  # Control groups are the one thing that it shares with this machine; only empty ones can be removed.
  find /sys/fs/cgroup -depth -type d -path '*/k8s.io*' -exec rmdir {} + 2>/dev/null || true
  exit
fi

mount --make-rshared /
for place in /run /var/log /var/lib /opt; do
  mount -t tmpfs tmpfs $place
done
# The kubelet sets these; here it gets plain files instead.
for setting in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops kernel/keys/root_maxkeys kernel/keys/root_maxbytes; do
  cat /proc/sys/$setting >"/run/${setting##*/}"
  mount --bind "/run/${setting##*/}" /proc/sys/$setting
done
ip link set lo up
ip link add pods type bridge
ip address add 10.88.0.1/24 dev pods
ip link set pods up
ip route add default dev pods

mkdir -p cni
cat >cni/pods.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "pods",
  "ipam": {"type": "host-local", "subnet": "10.88.0.0/24", "gateway": "10.88.0.1", "routes": [{"dst": "0.0.0.0/0", "gw": "10.88.0.1"}]}}]}
END
cat >containerd.toml <<END
version = 2
root = "$folder/containerd"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "docker.io/library/minos-test-pause:latest"
restrict_oom_score_adj = true
disable_hugetlb_controller = true
disable_apparmor = true
cni = {bin_dir = "$programs/lib/cni", conf_dir = "$folder/cni"}
# No pull leaves this machine.
registry.mirrors."*".endpoint = ["http://127.0.0.1:9"]
END
cat >kubelet.yaml <<END
---
{apiVersion: kubelet.config.k8s.io/v1beta1, kind: KubeletConfiguration, failSwapOn: false, failCgroupV1: false, cgroupDriver: cgroupfs,
 cgroupsPerQOS: false, cgroupRoot: "", enforceNodeAllocatable: [], oomScoreAdj: 0, resolvConf: "", evictionHard: {memory.available: 0%},
 imageGCHighThresholdPercent: 100, featureGates: {KubeletInUserNamespace: true}, makeIPTablesUtilChains: false,
 authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}, authorization: {mode: AlwaysAllow}}
END
printf 'admin,admin,1,system:masters\nguest,guest,2\n' >tokens.csv
for user in admin guest; do
  cat >$user.conf <<END
{apiVersion: v1, kind: Config, current-context: test, contexts: [{name: test, context: {cluster: test, user: $user}}],
 clusters: [{name: test, cluster: {server: "https://10.88.0.1:6443", certificate-authority: $folder/certs/apiserver.crt}}],
 users: [{name: $user, user: {token: $user}}]}
END
done
openssl genrsa -out accounts.key 2048 2>/dev/null

await() {
  for _ in {1..240}; do
    "$@" >await.log 2>&1 && return
    sleep 0.5
  done
  echo "in vain: $*: $(cat await.log); see the logs in $folder"
  exit 1
}

containerd --config containerd.toml >containerd.log 2>&1 &
etcd --data-dir /run/etcd --unsafe-no-fsync >etcd.log 2>&1 &
kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certs --token-auth-file tokens.csv --authorization-mode RBAC \
  --service-account-key-file accounts.key --service-account-signing-key-file accounts.key --service-account-issuer test \
  --service-cluster-ip-range 10.89.0.0/24 --advertise-address 10.88.0.1 --kubelet-preferred-address-types InternalIP >apiserver.log 2>&1 &
await ctr -n k8s.io images import images.tar
rm images.tar
await kubectl get --raw /readyz
kubelet --config kubelet.yaml --kubeconfig admin.conf --hostname-override node --node-ip 10.88.0.1 >kubelet.log 2>&1 &
kube-scheduler --kubeconfig admin.conf --leader-elect=false --secure-port 0 >scheduler.log 2>&1 &
kube-controller-manager --kubeconfig admin.conf --leader-elect=false --secure-port 0 --root-ca-file certs/apiserver.crt \
  --pvclaimbinder-sync-period 1s --enable-hostpath-provisioner >controllers.log 2>&1 &
# There is no proxy for services, so pods reach the API by this rule.
iptables -t nat -A PREROUTING -d 10.89.0.1 -p tcp -j DNAT --to-destination 10.88.0.1:6443
mkdir -p volumes /tmp/hostpath_pv # where the provisioner makes volumes
mount --bind volumes /tmp/hostpath_pv
kubectl create -f - >/dev/null <<END
{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: kubernetes.io/host-path,
 metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}}
END
await kubectl wait --for condition=Ready node/node --timeout 1s
await kubectl get serviceaccount default
echo ready
cat >/dev/null
