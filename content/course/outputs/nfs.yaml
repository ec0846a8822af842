# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Export list for 192.168.90.250:
    /nfs-share/exports 192.168.90.0/24
    Filesystem        Size  Used Avail Use% Mounted on
    192.168.90.250:/  2.0G   40M  2.0G   2% /mnt
questions:
  nfs-local: |-
    Export list for 192.168.90.250:
    /srv 192.168.90.0/24
    /opt 192.168.90.0/24
    Filesystem           1K-blocks   Used Available Use% Mounted on
    /dev/mapper/data-srv   2078720  40364   2038356   2% /srv
    /dev/sda3             30390788 274896  30115892   1% /
