# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - 192.168.90.140:3260,1 iqn.2023-02.com.example:blocks
  - |-
    tcp: [1] 192.168.90.140:3260,1 iqn.2023-02.com.example:blocks (non-flash)
    NAME SIZE WWN
    sda   30G
    sdb    2G 0x6001405bc166908166147a7a33d3fee0
    sdc    2G 0x60014052bfd1bf47ba24755befbbc819
    sdd    2G 0x600140561f7dcdd2762447fa48508427
  - |-
    Logging in to [iface: default, target: iqn.2023-02.com.example:blocks, portal: 192.168.90.140,3260]
    iscsiadm: Could not login to [iface: default, target: iqn.2023-02.com.example:blocks, portal: 192.168.90.140,3260].
    iscsiadm: initiator reported error (24 - iSCSI login failed due to authorization failure)
    iscsiadm: Could not log into all portals
questions:
  iscsi-client-refused: |-
    192.168.90.140:3260,1 iqn.2023-02.com.example:blocks
    Logging in to [iface: default, target: iqn.2023-02.com.example:blocks, portal: 192.168.90.140,3260]
    iscsiadm: Could not login to [iface: default, target: iqn.2023-02.com.example:blocks, portal: 192.168.90.140,3260].
    iscsiadm: initiator reported error (24 - iSCSI login failed due to authorization failure)
    iscsiadm: Could not log into all portals
