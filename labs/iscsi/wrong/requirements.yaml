- says: three disks of 2 GiB each
  replace:
    2G: 1G
  fails: luns

- says: put nfs and gfs2 in their names
  replace:
    gfs2: third
  fails: purpose

- says: an initiator name of its own
  from: wrong/one-name.sh
  fails: acls

- says: The target must refuse unknown names
  append: |
    node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1 set attribute generate_node_acls=1
    node4# targetcli saveconfig
  fails: acls

- says: Connect all four nodes
  append: node4# iscsiadm -m node --logout
  fails: disks

- says: the target, its data
  append: node4# systemctl disable target
  fails: boot

- says: the sessions come back on their own
  append: node2# iscsiadm -m node -o update -n node.startup -v manual
  fails: boot
