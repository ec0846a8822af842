#!/usr/bin/env bash
# build-node.sh NAME FOLDER: builds the nodes that have kernels of their own, as FOLDER/linux and FOLDER/disk.img.
set -eu
folder=$2
root=$folder/root
here=$(dirname "$0")

mkdir "$folder"
kernel=$folder/kernel
bash "$here/fetch-kernel.sh" "$kernel"

# The simulated nodes that replay the recordings read the first list too.
packages=$(cat "$here/../../../src/lab/worlds/debian/storage-packages.txt" "$here/server-packages.txt" | xargs)
bash "$here/../cluster/build-root.sh" bookworm "$root" "$packages"

mv "$kernel/usr/bin/linux.uml" "$folder/linux"
mv "$kernel/usr/lib/uml/modules" "$root/usr/lib/"
# The kernel runs with its own release's C library. It is started beside a link to that, since this folder will move.
mv "$kernel/usr/lib/x86_64-linux-gnu" "$folder/libraries"
patchelf --set-interpreter libraries/ld-linux-x86-64.so.2 --set-rpath libraries "$folder/linux"
rm -r "$kernel"

echo softdog > "$root/etc/modules-load.d/watchdog.conf"
# The timeout of the watchdog that a simulated guest has.
echo 'options softdog soft_margin=30' > "$root/etc/modprobe.d/watchdog.conf"
echo 'KERNEL=="ubdb", SYMLINK+="vdb"
KERNEL=="ubdc", SYMLINK+="vdc"
KERNEL=="ubdd", SYMLINK+="vdd"' > "$root/etc/udev/rules.d/disks.rules"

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
chroot "$root" systemctl --quiet unmask multipathd iscsid.socket
chroot "$root" systemctl --quiet disable multipathd.service multipathd.socket iscsid.socket

bash "$here/trim-system.sh" "$root"
echo DefaultTimeoutStartSec=600 >> "$root/etc/systemd/system.conf"

mkfs.ext4 -qF -d "$root" "$folder/disk.img" 8G
rm -r "$root"
