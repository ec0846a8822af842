#!/usr/bin/env bash
# add-booth.sh ROOT: replaces the boothd of Debian 12 by that of Debian 13, with its own libraries.
# On a recent Linux the older one hangs while it lists the node's addresses.
set -eu
root=$1
folder=/opt/booth
libraries=$folder/usr/lib/x86_64-linux-gnu

mmdebstrap --variant=extract --include=booth trixie "$root$folder"
patchelf --set-interpreter "$libraries/ld-linux-x86-64.so.2" --force-rpath --set-rpath "$libraries" \
  --output "$root/usr/sbin/boothd" "$root$folder/usr/sbin/boothd"

# systemd refuses this alias for an instance, so `pcs booth enable` would fail.
sed -i /^Alias=/d "$root/lib/systemd/system/booth@.service"
