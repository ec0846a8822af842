kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults: [power-off node3]
show:
  - iscsiadm -m session | cut -d' ' -f3,4
  - ss -ltn | grep -o ':3260'
  - for disk in /dev/disk/by-id/wwn-0x6001405*; do sg_persist -n -i -k $disk | grep -E '^ +0x' | sort -u | sed 's/0x.*/key/'; done
wrong:
  not-enabled:
    attempt: {replace: {enable --now target: start target}}
    faults: ['fault# {kind: power, machine: node2, action: reboot}', wait# 60, look]
    show: ["ss -ltn | grep -o ':3260'"]
    fails: restart
    says: only the service `target` loads it at boot
    seen:
      solved: ['node2: :3260']
      look-3: ['node2: rebooted']
    unseen:
      look-3: [':3260']
