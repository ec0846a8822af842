#!/usr/bin/env bash
# Runs pcs on a file. Reads the number of arguments, one argument a line, and a CIB.
# Prints a line with the exit status and the messages, and then a patch for the CIB or a new corosync.conf.
cd "$(mktemp -d)" || exit
read -r count
mapfile -t -n "$count" words
cat > old.xml

if [ "${words[0]}" = cluster ]; then
  messages=$(pcs "${words[@]}" --corosync_conf corosync.conf 2>&1)
  echo "$? ${messages//$'\n'/ }"
  cat corosync.conf
else
  cp old.xml new.xml
  messages=$(pcs -f new.xml "${words[@]}" 2>&1)
  echo "$? ${messages//$'\n'/ }"
  crm_diff --no-version --original old.xml --new new.xml | grep . || echo '<diff format="2"/>'
fi
