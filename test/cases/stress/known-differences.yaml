- reason: The cure colocates the database with the address, which stops the standby. The address should follow the promoted instance.
  cases: [weak-postgresql-address-apart]
- reason: The client of an iSCSI target only connects to its port, and reads nothing back.
  cases: [weak-iscsi-local-lun]
- reason: The outage is found, but not the ban that DRBD's fence-peer handler left.
  cases: [weak-drbd-no-unfence]
