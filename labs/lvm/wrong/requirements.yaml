- says: each node use its host name as its LVM system ID
  without: node2# sed
  fails: identity

- says: Every node must see it
  without: node2# partprobe
  fails: seen

- says: none may activate it at boot
  append: node3# vgchange --setautoactivation y ha_lvm_vg_sdc
  fails: weaknesses

- says: Fill it with the logical volume
  replace:
    100%FREE: 50%FREE
  fails: volume

- says: formatted with XFS
  replace:
    xfs: ext4
  fails: group

- says: The group must prefer node3.example.com
  without: constraint location
  fails: group

- says: Fencing and quorum must keep protecting the data
  append: node3# pcs property set no-quorum-policy=ignore
  fails: weaknesses
