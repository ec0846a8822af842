- common: shared-initiator-name
  explains: [disks]
  attempts:
    - append: node1# scp /etc/iscsi/initiatorname.iscsi node3:/etc/iscsi/

- common: target-not-restored
  explains: [power, restart, weaknesses, review]
  attempts:
    - replace:
        enable --now target: start target

- common: open-target
  explains: [disks, review, weaknesses]
  attempts:
    - append: |
        node2# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1 set attribute generate_node_acls=1
        node2# targetcli saveconfig
