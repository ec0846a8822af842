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

bash "$here/trim-root.sh" "$root"

# A container sees the whole computer's load, under which Pacemaker would run one action at a time.
echo '0.00 0.00 0.00 1/100 1' > "$root/etc/loadavg"
cat > "$root/etc/systemd/system/own-load.service" <<'UNIT'
[Service]
ExecStart=mount --bind /etc/loadavg /proc/loadavg
[Install]
WantedBy=multi-user.target
UNIT
chroot "$root" systemctl --quiet enable own-load
