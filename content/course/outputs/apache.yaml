# Recorded from the simulator; see docs/course.md.
text:
  - |2-
      * Resource Group: ha_httpd:
        * httpd_lvm	(ocf:heartbeat:LVM-activate):	 Started node3.example.com
        * httpd_fs	(ocf:heartbeat:Filesystem):	 Started node3.example.com
        * httpd_vip	(ocf:heartbeat:IPaddr2):	 Started node3.example.com
        * website	(ocf:heartbeat:apache):	 Started node3.example.com
questions:
  apache-unreachable: |2-
      * Resource Group: shop:
        * vip	(ocf:heartbeat:IPaddr2):	 Started node1
        * website	(ocf:heartbeat:apache):	 Started node1
    1 packets transmitted, 1 received, 0% packet loss, time 0ms
    curl: (7) Failed to connect to 192.168.90.210 port 80: No route to host
