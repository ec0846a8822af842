# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      * Clone Set: mirror-clone [mirror] (promotable):
        * Promoted: [ node1.example.com ]
        * Unpromoted: [ node2.example.com ]
      * Resource Group: san:
        * target	(ocf:heartbeat:iSCSITarget):	 Started node1.example.com
        * lun	(ocf:heartbeat:iSCSILogicalUnit):	 Started node1.example.com
        * vip	(ocf:heartbeat:IPaddr2):	 Started node1.example.com
  - |-
    [  207.248000]  connection1:0: detected conn error (1020)
    2 chairs for Han
    1 lamp for Kim
questions:
  ha-target-order: |2-
      * Resource Group: san:
        * vip	(ocf:heartbeat:IPaddr2):	 Started node2.example.com
        * target	(ocf:heartbeat:iSCSITarget):	 Started node2.example.com
        * lun	(ocf:heartbeat:iSCSILogicalUnit):	 Started node2.example.com
