#!/usr/bin/env bash
# install-agent.sh ROOT PORT: makes a system run the recorder's commands, which arrive on the serial port PORT.
set -eu
root=$1
port=$2

install -m 755 "$(dirname "$0")/guest-agent.py" "$root/usr/local/sbin/guest-agent"
cat > "$root/etc/systemd/system/guest-agent.service" <<UNIT
[Unit]
After=multi-user.target
[Service]
ExecStart=/usr/local/sbin/guest-agent $port
KillMode=process
OOMScoreAdjust=-900
TasksMax=infinity
LimitMEMLOCK=infinity
Restart=on-failure
RestartSec=3
[Install]
WantedBy=multi-user.target
UNIT
chroot "$root" systemctl --quiet enable guest-agent
