before:
  # The recorded system had 5.5 GB of free disk space and no pcsd.
  9:
    - on: node4
      run: fallocate -l 2400M /var/tmp/system; systemctl stop pcsd
  57:
    - on: node4
      run: targetcli clearconfig confirm=True; rm /var/lib/iscsi_disks/*; mkfs.ext4 /dev/vdb; mount /dev/vdb /var/lib/iscsi_disks
