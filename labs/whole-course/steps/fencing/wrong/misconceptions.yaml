- common: shared-initiator-name
  explains: [acls, disks]
  attempts:
    - replace:
        InitiatorName=iqn.2023-02.com.example:node$i: InitiatorName=iqn.2023-02.com.example:node1

- common: target-not-saved
  explains: [boot, storage-reboot]
  attempts:
    - without: saveconfig

- common: not-enabled-at-boot
  explains: [boot, cold-restart]
  attempts:
    - replace:
        ' --enable --start': ' --start'
