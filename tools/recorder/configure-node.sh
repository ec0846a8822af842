#!/usr/bin/env bash
# configure-node.sh ROOT: makes a new Debian system look like a fresh node of the course.
set -eu
root=$1

cat > "$root/etc/hosts" <<HOSTS
127.0.0.1 localhost
::1 localhost ip6-localhost ip6-loopback
192.168.90.110 node1.example.com node1
192.168.90.120 node2.example.com node2
192.168.90.130 node3.example.com node3
192.168.90.140 node4.example.com node4
192.168.90.150 node5.example.com node5
HOSTS
: > "$root/etc/resolv.conf"
: > "$root/etc/machine-id"
echo 'LANG=C.UTF-8' > "$root/etc/default/locale"
printf '%s:centos\n' root hacluster | chroot "$root" chpasswd

# The journal must survive fencing, and must not drop lines.
mkdir -p "$root/etc/systemd/journald.conf.d" "$root/var/log/journal"
cat > "$root/etc/systemd/journald.conf.d/lab.conf" <<JOURNAL
[Journal]
Storage=persistent
RateLimitBurst=0
RateLimitIntervalSec=0
ForwardToConsole=no
SystemMaxUse=200M
JOURNAL

# Debian configures and enables what it installs. A fresh node of the course runs only pcsd and sshd.
rm -f "$root"/etc/corosync/{corosync.conf,authkey} "$root/etc/pacemaker/authkey"
disabled=(
  corosync corosync-qnetd corosync-qdevice pacemaker booth sbd logd
  apache2 nginx haproxy keepalived postgresql mariadb tomcat10 chrony
  nfs-server nfs-blkmap rpcbind.service rpcbind.socket open-iscsi rtslib-fb-targetctl
  drbd dlm lvmlockd lvmlocks e2scrub_reap lvm2-monitor blk-availability remote-fs.target
)
for unit in "${disabled[@]}"; do
  # Not every image has every unit.
  chroot "$root" systemctl disable "$unit" &> /dev/null || true
done
chroot "$root" systemctl --quiet mask \
  {apt-daily-upgrade,apt-daily,dpkg-db-backup,e2scrub_all,fstrim,logrotate,man-db}.timer \
  {dm-event,iscsid,rpcbind}.socket getty@tty1.service console-getty.service \
  systemd-{networkd,resolved,timesyncd} multipathd
