- reason: A reload of corosync skips the check that turns auto_tie_breaker off.
  cases: [cluster/tie-breaker-after-growth:4, cluster/tie-breaker-after-growth:8]
- reason: fence_xvm lacks the old option -H.
  cases: [fencing/fence-xvm-old-option:4, fencing/fence-xvm-old-option:5]
- reason: The watchdog daemon, which runs fence_scsi_check, is not simulated.
  cases: [fencing/scsi-watchdog:7, fencing/scsi-watchdog:10, fencing/scsi-watchdog:11]
- reason: The agent VirtualDomain is not simulated.
  cases:
    - hypervisor/guide-virtualdomain-guest:9
    - hypervisor/guide-virtualdomain-guest:10
    - hypervisor/guide-virtualdomain-guest:12
    - hypervisor/guide-virtualdomain-guest:13
    - hypervisor/guide-virtualdomain-guest:15
- reason: The hypervisor has neither the vmx flag nor /dev/kvm.
  cases: [hypervisor/hypervisor-without-kvm:3, hypervisor/hypervisor-without-kvm:4]
- reason: libvirtd starts on a node, but has no socket there.
  cases: [hypervisor/libvirt-on-a-node:2]
- reason: An ordinary user's virsh reaches the system's domains instead of that user's session.
  cases: [hypervisor/virsh-as-user:3, hypervisor/virsh-as-user:4]
- reason: Samba and CTDB are not simulated.
  cases:
    - servers/guide-samba-ctdb:21
    - servers/guide-samba-ctdb:22
    - servers/guide-samba-ctdb:25
    - servers/guide-samba-ctdb:26
    - servers/guide-samba-ctdb:30
    - servers/guide-samba-ctdb:33
- reason: Run by hand, the pgsql agent doesn't recognize a promotable clone.
  cases: [servers/pgsql-by-hand:2]
- reason: targetclid is not simulated.
  cases: [storage/targetclid:2]
- reason: One package that is not simulated makes the whole installation fail.
  cases: [system/one-package-of-many:3]
