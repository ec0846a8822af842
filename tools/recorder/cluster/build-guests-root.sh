#!/usr/bin/env bash
# build-guests-root.sh NAME FOLDER: builds the root of nodes that run guests under software emulation.
set -eu
root=$2

bash "$(dirname "$0")/build-root.sh" bookworm "$root" \
  libvirt-daemon-system libvirt-clients qemu-system-x86 qemu-utils dnsmasq-base libxml2-utils

# A container can't give QEMU a user, a security label, namespaces or cgroups of its own.
cat >> "$root/etc/libvirt/qemu.conf" <<CONF
user="root"
group="root"
security_driver="none"
namespaces=[]
cgroup_controllers=[]
remember_owner=0
CONF
