- says: of 2 GiB each
  replace:
    2G: 1G
  fails: luns

- says: Its configuration and firewall rule must survive a reboot
  append: node2# systemctl disable target
  fails: restart

- says: firewall rule must survive a reboot
  append: node2# firewall-cmd --permanent --remove-service=iscsi-target
  fails: restart

- says: each with an initiator name of its own
  append: node1# scp /etc/iscsi/initiatorname.iscsi node3:/etc/iscsi/
  fails: disks

- says: the cluster pcs-lab
  replace:
    setup pcs-lab: setup lab
  fails: cluster

- says: which starts at boot
  append: node4# pcs cluster disable
  fails: restart

- says: device iscsi-fence-device
  replace:
    iscsi-fence-device: scsi
  fails: fencing

- says: for /dev/sdb
  replace:
    /dev/sdb: /dev/sdc
  fails: fencing
