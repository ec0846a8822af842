# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      * Resource Group: shop:
        * lvm	(ocf:heartbeat:LVM-activate):	 Started node1
        * fs	(ocf:heartbeat:Filesystem):	 Started node1
        * vip	(ocf:heartbeat:IPaddr2):	 Started node1
        * db	(systemd:mariadb):	 Started node1
        * website	(ocf:heartbeat:apache):	 Started node1
questions:
  final-chain: |2-
      * Resource Group: shop:
        * lvm	(ocf:heartbeat:LVM-activate):	 Started node1
        * fs	(ocf:heartbeat:Filesystem):	 Started node1
        * vip	(ocf:heartbeat:IPaddr2):	 Started node1
        * db	(systemd:mariadb):	 Stopped (disabled)
        * website	(ocf:heartbeat:apache):	 Stopped
