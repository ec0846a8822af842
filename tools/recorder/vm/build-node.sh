#!/usr/bin/env bash
# build-node.sh NAME FOLDER: builds the nodes that have kernels of their own, as FOLDER/linux and FOLDER/disk.img.
set -eu
folder=$2
root=$folder/root
here=$(dirname "$0")

mkdir "$folder"
# The simulated nodes that replay the recordings read the same list.
packages=$(xargs < "$here/../../../src/lab/worlds/debian/storage-packages.txt")
bash "$here/../cluster/build-root.sh" bookworm "$root" "$packages"

# The kernel is copied too, so that it still fits its modules after the computer's next upgrade.
kernel=${QUORATE_KERNEL_DIR:-}
cp "$kernel/usr/bin/linux.uml" "$folder/linux"
cp -a "$kernel/usr/lib/uml/modules" "$root/usr/lib/"
if [ -n "$kernel" ]; then
  # A kernel from a later Debian needs that release's C library.
  libraries=$kernel/usr/lib/x86_64-linux-gnu
  patchelf --set-interpreter "$libraries/ld-linux-x86-64.so.2" --set-rpath "$libraries" "$folder/linux"
fi

echo softdog > "$root/etc/modules-load.d/watchdog.conf"
# The timeout of the watchdog that a simulated guest has.
echo 'options softdog soft_margin=30' > "$root/etc/modprobe.d/watchdog.conf"
echo 'KERNEL=="ubdb", SYMLINK+="vdb"
KERNEL=="ubdc", SYMLINK+="vdc"' > "$root/etc/udev/rules.d/disks.rules"

# The host name and the addresses come from the kernel's command line.
rm -f "$root/etc/hostname"
cat > "$root/etc/systemd/system/addresses.service" <<'UNIT'
[Unit]
DefaultDependencies=no
Before=sysinit.target network.target
[Service]
Type=oneshot
RemainAfterExit=yes
PassEnvironment=ADDRESS0 ADDRESS1
ExecStart=sh -c 'ip link set vec0 name eth0 && ip link set vec1 name eth1'
ExecStart=sh -c 'ip address add ${ADDRESS0} brd + dev eth0 && ip link set eth0 up'
ExecStart=sh -c 'ip address add ${ADDRESS1} brd + dev eth1 && ip link set eth1 up'
[Install]
WantedBy=sysinit.target
UNIT
bash "$here/install-agent.sh" "$root" /dev/ttyS0

chroot "$root" systemctl --quiet enable addresses
chroot "$root" systemctl --quiet unmask multipathd
chroot "$root" systemctl --quiet disable multipathd.service multipathd.socket

bash "$here/trim-system.sh" "$root"
echo DefaultTimeoutStartSec=600 >> "$root/etc/systemd/system.conf"

mkfs.ext4 -qF -d "$root" "$folder/disk.img" 4G
rm -r "$root"
