#!/bin/bash
# The lab's power controller: power ACTION PLUG. A plug is a machine's name, or the number of one: ilo2, outlet2.
# /srv/power.fail names plugs that can't be switched; "all" stands for each of them, "list" for the list.

action=$1 plug=$2
unable='ERR Failed: Unable to obtain correct plug status or plug is not available'
late='ERR Failed: Timed out waiting to power OFF'
fails() { grep -qw -- "$1" /srv/power.fail 2>/dev/null; }

if [ "$action" = list ]; then
  fails list && echo 'ERR controller failure' && exit
  virsh list --all --name | sed -n 's/.$/&.example.com,/p'
  exit
fi
if fails "$plug"; then
  sleep 1
  [ "$action" = status ] && echo "$unable" || echo "$late"
  exit
fi
name=$(echo "$plug" | sed -E 's/^(ilo|outlet)([0-9])$/node\2/')
state=$(virsh domstate "$name" 2>/dev/null) || { echo "$unable"; exit; }
if [ "$action" = status ]; then
  [ "$state" = 'shut off' ] && echo off || echo on
  exit
fi
fails all && sleep 1 && echo "$late" && exit
case $action in
  # It waits until the last process of a machine that ran is gone.
  off | reboot)
    if virsh destroy "$name" >/dev/null 2>&1; then
      sleep 1.4
    elif [ "$state" != 'shut off' ] && [ "$(virsh domstate "$name")" != 'shut off' ]; then
      echo "$late"
      exit
    fi
    ;;
  on) virsh start "$name" >/dev/null 2>&1 ;;
esac
# A machine needs a while to come up again.
[ "$action" = reboot ] && systemctl --no-block start "power-on@$name"
echo ok
