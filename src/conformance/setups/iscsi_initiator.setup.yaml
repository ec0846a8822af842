before:
  33:
    - on: node1
      run: dmesg -C
  # Stands in for an accident: a real kernel assigns drive letters to LUNs in random order. This gives the recorded order.
  38:
    - on: node1
      run: for d in a b c; do echo 1 > /sys/block/sd$d/device/delete; done; for n in 1 2 0; do echo 0 0 $n > /sys/class/scsi_host/host6/scan; done; sleep 1; dmesg -C
  128:
    - on: node1
      run: dmesg -C
    - on: node4
      run: sleep 14; systemctl start firewalld; firewall-cmd --panic-on
  133:
    - on: node4
      run: firewall-cmd --panic-off; systemctl stop firewalld
  162:
    - on: node1
      run: iscsiadm -m node --login
