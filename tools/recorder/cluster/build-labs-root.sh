#!/usr/bin/env bash
# build-labs-root.sh NAME FOLDER: builds the root of the containers that play labs.
set -eu
root=$2
here=$(dirname "$0")

bash "$here/build-root.sh" bookworm "$root" "$(xargs < "$here/../labs/packages.txt")"
bash "$here/add-booth.sh" "$root"
cc -Os -s -o "$root/usr/sbin/stockd" "$here/../../../test/integration/own-agents/stockd.c"

chroot "$root" systemctl --quiet disable postfix
echo '192.168.90.160 node6.example.com node6' >> "$root/etc/hosts"

# pcsd would start ten idle workers at each boot.
echo PCSD_WORKER_COUNT=1 >> "$root/etc/default/pcsd"
# Each `ssh` and `su` would start a service manager for its user.
sed -i /pam_systemd/d "$root/etc/pam.d/"{common-session,runuser-l}
# With these scripts, enabling or disabling a unit reloads systemd several times.
rm -f "$root"/etc/init.d/{corosync,corosync-qdevice,corosync-qnetd,pacemaker,pcsd,pcsd-ruby,sbd}
