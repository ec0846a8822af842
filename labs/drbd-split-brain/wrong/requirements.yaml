- says: cause the split brain
  without: echo
  fails: split

- says: Bring node1 back into service
  append: node1# pcs node standby --wait
  fails: recover

- says: repair that for good
  append: node2# firewall-cmd --permanent --remove-port=7788/tcp
  fails: link

- says: all four orders, unchanged
  without: scp
  fails: recover

- says: never again promotes a copy that has missed writes
  without: drbdadm adjust
  fails: prevent

- says: as soon as that copy has caught up
  replace:
    ' unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh;': ''
  fails: prevent

- says: This must survive a restart
  append: node2# sed -i /resource-only/d /etc/drbd.d/r0.res
  fails: prevent

- says: Node fencing and the monitors must keep working
  append: node1# pcs resource op remove fs monitor
  fails: weaknesses

- says: DRBD must not discard writes automatically
  replace:
    resource-only;: resource-only; after-sb-0pri discard-younger-primary;
  fails: cautious

- says: or allow two Primaries
  replace:
    resource-only;: resource-only; allow-two-primaries yes;
  fails: cautious

- says: only the cluster may start it
  append: node2# systemctl enable drbd
  fails: cautious
