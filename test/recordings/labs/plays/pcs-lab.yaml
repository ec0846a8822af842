kernels: true
nodes: [node1, node2, node3, node4]
faults: [exam storage-reboot, power-off node3]
show:
  - iscsiadm -m session | cut -d' ' -f3,4
  - ss -ltn | grep -o ':3260'
  - for disk in /dev/disk/by-id/wwn-0x6001405*; do dd if=$disk bs=4k count=1 iflag=direct | grep -a kept; done
wrong:
  not-saved:
    attempt: {without: saveconfig}
    faults: [exam storage-reboot]
    fails: storage-reboot
    says: a reboot restores what was last saved
    seen:
      solved: ['node2: :3260']
      1-exam-storage-reboot: ['node2: rebooted']
    unseen:
      1-exam-storage-reboot: ['node2: :3260', kept]
