- common: shared-initiator-name
  explains: [disks]
  attempts:
    - append: node1# scp /etc/iscsi/initiatorname.iscsi node3:/etc/iscsi/

- common: target-not-restored
  explains: [power, restart, weaknesses, review]
  attempts:
    - replace:
        enable --now target: start target
