- reason: "wording: lsblk without headings puts one space too few before the size."
  cases: [iscsi-resize:7, iscsi-resize:9, target-mapped:9]
- reason: "not simulated: sg_readcap is not simulated."
  cases: [iscsi-static-node:8]
- reason: "not simulated: LVM's option --devices is not simulated."
  cases: [lvm-devices-file:7]
- reason: "not simulated: Thin pools are not simulated."
  cases: [lvm-thin:2, lvm-thin:3, lvm-thin:4, lvm-thin:5]
