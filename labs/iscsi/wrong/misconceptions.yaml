- common: shared-initiator-name
  explains: [acls, disks]
  attempts:
    - from: wrong/one-name.sh

- common: open-target
  explains: [acls]
  attempts:
    - append: |
        node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1 set attribute generate_node_acls=1
        node4# targetcli saveconfig

- common: target-not-saved
  explains: [boot, storage-reboot]
  attempts:
    - without: saveconfig

- common: target-not-restored
  explains: [boot, storage-reboot]
  attempts:
    - without: enable target

- common: runtime-firewall
  explains: [boot, storage-reboot]
  attempts:
    - from: wrong/runtime-firewall.sh

- common: ramdisk
  explains: [boot, storage-reboot]
  attempts:
    - from: wrong/ramdisk.sh

- common: firewall-stopped
  explains: [boot, storage-reboot]
  attempts:
    - append: |
        node4# firewall-cmd --permanent --remove-service=iscsi-target
        node4# systemctl stop firewalld
