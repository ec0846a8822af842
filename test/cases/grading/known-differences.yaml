- reason: The exam plays only the author's faults, in one order, and from the roles that the nodes have at its start.
  cases: [break-sbd.wrong.delay-instead, break-mirror.wrong.no-unfence]
- reason: The goals are not checked again after a reboot.
  cases: [keepalived.wrong.master-deaf-after-boot]
- reason: The trial rebuilds the standby as postgres, whatever role the student replicates with.
  cases: [pg-two-primaries.right.replication-role]
- reason: The check of the firewall after a reboot ignores a connection's zone.
  cases: [cluster-lab.right.own-zone]
