- reason: lsblk without headings puts one space too few before the size.
  cases: [iscsi-resize:7, iscsi-resize:9, target-mapped:9]
- reason: sg_readcap is not simulated.
  cases: [iscsi-static-node:8]
- reason: LVM's option --devices is not simulated.
  cases: [lvm-devices-file:7]
- reason: lvextend rounds a percentage of the free extents down, and the real one rounds up. The later steps follow from that.
  cases: [lvm-extend:4, lvm-extend:5, lvm-extend:6, lvm-extend:7, lvm-extend:8, lvm-extend:9]
- reason: Thin pools are not simulated.
  cases: [lvm-thin:2, lvm-thin:3, lvm-thin:4, lvm-thin:5]
- reason: A login with a wrong password_in ends with status 24, and the real one with 19.
  cases: [target-mutual-chap:8]
- reason: Migrating, saving and restoring a domain are not simulated.
  cases: [virsh-migrate:2, virsh-migrate:4, virsh-migrate:5, virsh-migrate:6, virsh-migrate:7, virsh-migrate:8]
- reason: A file in a pool's directory is listed at once, and by the real tool only after pool-refresh.
  cases: [virsh-volumes:8]
