#!/usr/bin/env bash
# Runs in the guest before each SAN scenario. It removes what the last one left, most of which may not be there.
ip link add eth1 up type dummy
for host in 110 140 141; do ip addr add "192.168.90.$host/24" dev eth1; done
modprobe -a dm-multipath scsi_dh_alua

umount /mnt
systemctl stop multipathd.service multipathd.socket
dmsetup remove_all
iscsiadm -m node --logoutall=all
[ -d /sys/kernel/config/target ] && targetctl clear
# A logical volume was busy for as long as the target exported it.
dmsetup remove_all
for disk in /dev/vd[bcd]; do blkdiscard -f "$disk"; done
find /dev -maxdepth 2 -xtype l -lname '../dm-*' -delete
rmdir /dev/data /dev/vg
rm -rf /root/{*,.targetcli} /etc/iscsi/{nodes,send_targets,static,ifaces}/* /etc/multipath{.conf,/*} \
  /etc/lvm/{archive,backup,devices} /run/lvm/*_online/* /etc/rtslib-fb-target/{saveconfig.json,backup/*}

# These are the defaults and commands of CentOS.
set -e
printf 'devices {\n use_devicesfile = 1\n}\n' > /etc/lvm/lvm.conf
sed -i 's/^node.startup = .*/node.startup = automatic/' /etc/iscsi/iscsid.conf
for name in lvmdevices vgimportdevices; do ln -sf lvm "/usr/sbin/$name"; done
