#!/usr/bin/env bash
# trim-root.sh ROOT: removes work that no lab needs, since all of a lab's nodes share the computer's processors.
set -eu
root=$1

# pcsd would start ten idle workers at each boot.
echo PCSD_WORKER_COUNT=1 >> "$root/etc/default/pcsd"

# Each `ssh` and `su` would start a service manager for its user.
sed -i /pam_systemd/d "$root/etc/pam.d/"{common-session,runuser-l}

# With these scripts, enabling or disabling a unit reloads systemd several times.
rm "$root"/etc/init.d/{corosync,corosync-qdevice,corosync-qnetd,pacemaker,pcsd,pcsd-ruby,sbd}

# pcs often lists the unit files, and systemd then reads every link once for each unit.
unused=(
  apache-htcacheclean apt-daily dpkg-db e2scrub fstrim logrotate man-db pg_ mariadb@ mariadb-extra
  auth-rpcgss nfs portmap proc-fs-nfsd rpc var-lib-nfs blk-availability dm-event iscsid lvm2 multipathd open-iscsi
  autovt console-getty container-getty debug-shell getty rescue runlevel serial-getty
  cryptdisks cryptsetup integritysetup remote-cryptsetup remote-veritysetup veritysetup
  bluetooth hibernate hwclock hybrid-sleep initrd kmod printer smartcard sound suspend system-update udev usb-gadget
  dbus-org proc-sys-fs-binfmt rc sudo sys-fs-fuse sys-kernel x11-common
  systemd-{ask-password,backlight,binfmt,firstboot,fsck,hibernate,hybrid-sleep,modules-load,network,pcrphase}
  systemd-{pstore,quotacheck,random-seed,repart,resolved,rfkill,suspend,sysext,timesyncd,udev,update-utmp}
)
for prefix in "${unused[@]}"; do
  find "$root"/{lib,etc}/systemd/system "$root/etc/init.d" -name "$prefix*" -prune -exec rm -r {} +
done
find "$root"/etc/rc?.d -xtype l -delete
