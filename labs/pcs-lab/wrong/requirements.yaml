- says: The storage server stays outside the cluster
  replace:
    node3.example.com: node2.example.com node3.example.com
  fails: cluster

- says: export the files file-block.raw
  replace:
    .raw: .img
  fails: luns

- says: Connect node1, node3 and node4
  append: node4# iscsiadm -m node --logout
  fails: disks

- says: The target must refuse unknown names
  append: |
    node2# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1 set attribute generate_node_acls=1
    node2# targetcli saveconfig
  fails: acls

- says: the cluster pcs-lab
  replace:
    setup pcs-lab: setup lab
  fails: cluster

- says: everything comes back on its own
  append: node3# pcs cluster disable
  fails: boot
