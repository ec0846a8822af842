# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      * Resource Group: shop:
        * lvm	(ocf:heartbeat:LVM-activate):	 Started node2
        * fs	(ocf:heartbeat:Filesystem):	 Started node2
        * vip	(ocf:heartbeat:IPaddr2):	 Started node2
        * db	(systemd:mariadb):	 Started node2
        * pg	(ocf:heartbeat:pgsql):	 Started node2
      * Clone Set: app-clone [app]:
        * Started: [ node2 node3 ]
        * Stopped: [ node1 ]
    shop
questions:
  databases-denied: |-
    2023-05-08  0:02:38 0 [ERROR] Can't create/write to file '/srv/mysql/ibtmp1' (Errcode: 13 "Permission denied")
    drwxr-xr-x. 4 mysql mysql system_u:object_r:unlabeled_t:s0 105 May  8 00:02 /srv/mysql
