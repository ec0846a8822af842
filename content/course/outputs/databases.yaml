# Recorded from the simulator; see docs/course.md.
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
questions: {}
