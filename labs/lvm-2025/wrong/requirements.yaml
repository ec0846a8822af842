- says: That volume and fencing must keep working
  append: node1# pcs resource disable ha_lvm_group --wait
  fails: existing

- says: on /dev/sdc or a partition of it
  replace:
    /dev/sdc: /dev/sdd
  fails: volume

- says: give all its space
  replace:
    100%FREE: 50%FREE
  append: node3# lvcreate -l 100%FREE -n rest ha_lvm_vg_sdc
  fails: volume

- says: Add the new disk on the other nodes too
  without: node2# lvmdevices
  fails: volume

- says: Have the cluster activate the volume group, and then mount
  append: |
    node3# pcs resource ungroup sdc_group
    node3# pcs constraint colocation add sdc_fs with sdc_lvm
  fails: mounted

- says: the repositories highavailability
  replace:
    ' --repoid=highavailability': ''
  fails: mirror

- says: and resilientstorage
  replace:
    ' --repoid=resilientstorage': ''
  fails: mirror

- says: to the volume
  replace:
    -p /mnt/ha_sdc_lvm: -p /srv
  fails: mirror
