#!/bin/bash
# Runs real fence agents against mock devices, in namespaces without any other network. The mocks' requests go to stderr.
# Usage: record.sh SNMP < COMMANDS > RECORDING, where SNMP is a folder into which Debian's package snmp was extracted.
set -eu
[ "${2:-}" = isolated ] || exec unshare --net --mount --pid --fork --kill-child "$0" "$1" isolated

mount -t tmpfs none /mnt
mkdir /mnt/{upper,work,root}
mount -t overlay none -o "lowerdir=${QUORATE_RECORDER_DIR:-/var/cache/quorate-recorder}/bookworm,upperdir=/mnt/upper,workdir=/mnt/work" /mnt/root
mount --rbind /dev /mnt/root/dev
mount -t proc none /mnt/root/proc
cp "$1"/usr/bin/snmp{get,set,walk} "$(dirname "$0")"/* /mnt/root/usr/bin

ip link set lo up
for address in 10.0.0.{5,21,30}; do ip address add "$address" dev lo; done

chroot /mnt/root env -i PATH=/usr/sbin:/usr/bin HOME=/root bash -c '
  install -m 666 /dev/null /tmp/requests
  mkdir -p /run/sshd /var/lib/snmp/cert_indexes
  useradd -m -s /bin/bash kim
  printf "kim:secret\nroot:secret\n" | chpasswd
  ssh-keygen -A > /dev/null
  /usr/sbin/sshd -o UsePAM=no -o PermitRootLogin=yes
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=vcenter -keyout /tmp/key.pem -out /tmp/cert.pem 2> /dev/null

  python3 /usr/bin/pdu.py &
  python3 /usr/bin/vcenter.py &
  sleep 5
  python3 /usr/bin/play.py
  cat /tmp/requests >&2
'
