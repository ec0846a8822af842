kernels: true
differedAtFirst: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults: [power-off node1]
show:
  - iscsiadm -m session | cut -d' ' -f3,4
  - pvs --foreign --noheadings -o vg_name,pv_size
  - curl -sm 5 192.168.90.200
standIns:
  - replace:
      # pvmove would read what follows a colon as a range of extents.
      (vgextend data|pvmove /dev/sdb) /dev/sdc: $1 $$(realpath /dev/disk/by-path/*:new-lun-0)
      systemctl enable --now target;: systemctl enable rtslib-fb-targetctl;
