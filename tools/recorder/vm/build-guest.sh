#!/usr/bin/env bash
# build-guest.sh agents|daemons|hosts|san|sweep FOLDER: builds a Debian 12 guest, as the tree FOLDER/root and the disk FOLDER/disk.img.
set -eu
kind=$1
folder=$2
root=$folder/root

bootstrap() {
  mkdir "$folder"
  mmdebstrap --variant=apt --include="systemd-sysv udev dbus kmod iproute2 linux-image-amd64 python3 $*" bookworm "$root"
}

build_hosts() {
  bootstrap targetcli-fb open-iscsi libvirt-daemon-system libvirt-clients qemu-system-x86 qemu-utils dnsmasq-base iptables
}

build_san() {
  bootstrap targetcli-fb open-iscsi multipath-tools sg3-utils lsscsi lvm2 xfsprogs e2fsprogs parted \
    resource-agents fence-agents nftables procps psmisc
  chroot "$root" systemctl --quiet disable multipathd.service multipathd.socket
}

build_daemons() {
  bootstrap targetcli-fb open-iscsi multipath-tools corosync dlm-controld lvm2 lvm2-lockd drbd-utils \
    resource-agents procps psmisc
  chroot "$root" systemctl --quiet disable multipathd.service multipathd.socket corosync dlm lvmlockd lvmlocks
}

build_sweep() {
  bootstrap targetcli-fb open-iscsi nfs-kernel-server resource-agents pacemaker-cli-utils procps psmisc
  # As on CentOS, the NFS agent works through systemd.
  rm -f "$root"/etc/init.d/{nfs-kernel-server,nfs-common}
  chroot "$root" systemctl --quiet disable nfs-server
}

build_agents() {
  bootstrap pacemaker pcs pacemaker-cli-utils corosync resource-agents fence-agents \
    lvm2 lvm2-lockd dlm-controld gfs2-utils xfsprogs e2fsprogs parted drbd-utils \
    targetcli-fb open-iscsi sg3-utils nfs-kernel-server nfs-common \
    apache2 mariadb-server postgresql tomcat10 default-jre-headless \
    curl wget iputils-ping iputils-arping net-tools ethtool libnss-myhostname \
    libpam-systemd procps psmisc less bc sudo util-linux-extra strace
  bash "$(dirname "$0")/../configure-node.sh" "$root"
  chroot "$root" systemctl --quiet disable pcsd

  # As on CentOS, the NFS agents work through systemd, and every local address has a name, which nfsnotify needs.
  rm -f "$root"/etc/init.d/{nfs-kernel-server,nfs-common}
  sed -i 's/^hosts:.*/hosts: files dns myhostname/' "$root/etc/nsswitch.conf"
}

"build_$kind"

# The host name comes from the kernel's command line.
rm -f "$root/etc/hostname"
bash "$(dirname "$0")/install-agent.sh" "$root" /dev/virtio-ports/recorder
mkfs.ext4 -qF -L labroot -d "$root" "$folder/disk.img" 12G
