# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      [TOTEM ] A processor failed, forming new configuration: token timed out (3650ms), waiting 4380ms for consensus.
      [TOTEM ] A new membership (2.11) was formed. Members left: 1
     notice: Actions: Fence (reboot) node1 'peer is no longer part of the cluster'
     notice: Actions: Move       web     ( node1 -> node2 )
     warning: Calculated transition 5 (with warnings), saving inputs in /var/lib/pacemaker/pengine/pe-warn-0.bz2
     notice: Peer node1 was terminated (reboot) by node3 on behalf of pacemaker-controld.611@node3: OK
     notice: Initiating start operation web_start_0 on node2
  - |-
    crm_resource: Error performing operation: Error occurred
    Operation force-start for vip (ocf:heartbeat:IPaddr2) returned 1 (error: [findif] failed)
    May 08 00:02:51 ERROR: Unable to find nic or netmask.
    ocf-exit-reason:[findif] failed
questions:
  logs-restart: |2-
     notice: Result of monitor operation for web on node1: not running
     notice: Setting fail-count-web#monitor_10000[node1]: (unset) -> 1
     notice: Result of stop operation for web on node1: ok
     notice: Result of start operation for web on node1: ok
     notice: Result of monitor operation for web on node1: ok
  logs-bad-address: |-
    * vip	(ocf:heartbeat:IPaddr2):	 Stopped
    * vip start on node1 returned 'error' ([findif] failed)
    * vip start on node3 returned 'error' ([findif] failed)
    * vip start on node2 returned 'error' ([findif] failed)
  logs-lost-node: |2-
      [TOTEM ] A processor failed, forming new configuration: token timed out (3650ms), waiting 4380ms for consensus.
     notice: Peer node1 was terminated (reboot) by node3 on behalf of pacemaker-controld.611@node3: OK
     notice: Initiating start operation web_start_0 on node2
