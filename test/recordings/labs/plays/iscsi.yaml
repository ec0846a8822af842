kernels: true
differedAtFirst: true
nodes: [node1, node2, node3, node4]
faults: [exam storage-reboot]
show:
  - iscsiadm -m session | cut -d' ' -f3,4
  - lsblk --scsi -no VENDOR,MODEL,SIZE | grep LIO | sort
  - for disk in /dev/disk/by-id/wwn-0x6001405*; do dd if=$disk bs=4k count=1 iflag=direct | grep -a kept; done
wrong:
  not-enabled:
    attempt: {without: enable target}
    faults: ['fault# {kind: power, machine: node4, action: reboot}', wait# 60, look]
    show: ["ss -ltn | grep -o ':3260'"]
    fails: storage-reboot
    says: only the service `target` loads it at boot
    seen:
      solved: ['node4: :3260']
      look-3: ['node4: rebooted']
    unseen:
      look-3: [':3260']
