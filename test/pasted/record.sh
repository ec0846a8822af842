#!/bin/bash
# Has the real pcs, crm and crm_mon print CIBs, for main.ts. It can be interrupted and run again.
# Usage: record.sh FOLDER_OF_XML_GZ OUTPUT_FOLDER
set -u
mkdir -p "$2"
printf 'totem {\nversion: 2\ncluster_name: demo\ntransport: knet\n}\n' > "$2/corosync.conf"
# In the order of their checksums, any first part is a fair sample.
md5sum "$1"/*.xml.gz | sort | while read -r _ file; do
  out=$2/$(basename "$file" .xml.gz)
  [ -e "$out.done" ] && continue
  # The tools may run agents, and those of clouds contact their provider.
  zgrep -Eqi 'type="[^"]*(aws|ec2|azure|gcp|gce|aliyun|ibm|openstack|nova|neutron|compute|evacuate)' "$file" && continue
  zcat "$file" > "$out.xml"
  # pcs upgrades the file that it reads.
  cp "$out.xml" "$2/scratch"
  CIB_file=$2/scratch unshare -n crm_mon -1rf > "$out.mon" || rm "$out.mon"
  CIB_file=$2/scratch unshare -n crm -D plain configure show > "$out.crm" < /dev/null || rm "$out.crm"
  unshare -n pcs -f "$2/scratch" --corosync_conf "$2/corosync.conf" config > "$out.pcs" < /dev/null || rm "$out.pcs"
  unshare -n pcs -f "$2/scratch" --corosync_conf "$2/corosync.conf" status > "$out.status" < /dev/null || rm "$out.status"
  for part in attribute utilization; do
    unshare -n pcs -f "$2/scratch" node "$part" > "$out.$part" < /dev/null || rm "$out.$part"
  done
  touch "$out.done"
done
