#!/usr/bin/env bash
# trim-system.sh ROOT: removes the work that a node doesn't need. Processes and system calls cost much in user-mode Linux.
set -eu
root=$1
units=$root/lib/systemd/system
settings=$root/etc/systemd/system

chroot "$root" systemctl --quiet disable pcsd pcsd-ruby nfs-client.target php8.2-fpm phpsessionclean.timer
chroot "$root" systemctl --quiet mask modprobe@{drm,efi_pstore,fuse,loop}
printf '%s\n' PCSD_WORKER_COUNT=1 PCSD_CHECK_INTERVAL_MS=2000 >> "$root/etc/default/pcsd"

mkdir -p "$settings-generators"
for name in booth postgresql systemd-{cryptsetup,debug,getty,gpt-auto,hibernate-resume,integritysetup} \
  systemd-{rc-local,run,system-update,sysv,veritysetup}; do
  ln -sf /dev/null "$settings-generators/$name-generator"
done

# With these scripts, enabling or disabling a unit reloads systemd several times, and `pcs cluster setup` times out.
rm -f "$root"/etc/init.d/{corosync,corosync-qdevice,pacemaker,pcsd,pcsd-ruby,sbd}

# pcs often lists the unit files, and systemd then reads every link once for each unit.
unused=(
  apache-htcacheclean apache2@ booth chrony drbd- drbd@ haproxy keepalived logd mariadb@ nginx ocf.ra pg_ phpsessionclean postgresql
  apt-daily dpkg-db e2scrub fstrim logrotate man-db
  autovt console-getty container-getty ctrl-alt-del debug-shell getty rescue serial-getty
  bluetooth printer smartcard sound usb-gadget
  cryptdisks cryptsetup integritysetup remote-cryptsetup remote-veritysetup veritysetup
  boot-complete factory-reset first-boot hibernate hybrid-sleep initrd kexec suspend system-update
  hwclock pam_namespace quotaon rc runlevel sudo x11-common
  dbus-org proc-sys-fs-binfmt sys-fs-fuse sys-kernel-{debug,tracing}
  systemd-{ask-password,backlight,binfmt,boot-check,firstboot,fsck,hibernate,hostnamed,hybrid-sleep,initctl,kexec}
  systemd-{localed,logind,network,pcrphase,pstore,quotacheck,random-seed,repart,resolved,rfkill,suspend}
  systemd-{sysext,sysusers,time,update-utmp,volatile}
)
for prefix in "${unused[@]}"; do
  find "$units" "$settings" -name "$prefix*" -prune -exec rm -r {} +
done
