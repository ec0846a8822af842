# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      * Resource Group: ha_httpd:
        * httpd_lvm	(ocf:heartbeat:LVM-activate):	 Started node3.example.com
        * httpd_fs	(ocf:heartbeat:Filesystem):	 Started node3.example.com
        * httpd_vip	(ocf:heartbeat:IPaddr2):	 Started node3.example.com
        * website	(ocf:heartbeat:apache):	 Started node3.example.com
  - |-
    curl: (22) The requested URL returned error: 403
    system_u:object_r:unlabeled_t:s0 index.html
    ----
    time->Mon May  8 00:10:49 2023
    type=AVC msg=audit(1683504649.386:181): avc:  denied  { getattr } for  pid=735 comm="httpd" path="/var/www/html/index.html" ino=10582705 scontext=system_u:system_r:httpd_t:s0 tcontext=system_u:object_r:unlabeled_t:s0 tclass=file permissive=0
questions:
  apache-unreachable: |2-
      * Resource Group: shop:
        * vip	(ocf:heartbeat:IPaddr2):	 Started node1
        * website	(ocf:heartbeat:apache):	 Started node1
    1 packets transmitted, 1 received, 0% packet loss, time 0ms
    curl: (7) Failed to connect to 192.168.90.210 port 80: No route to host
  apache-forbidden: |2-
      * Resource Group: shop:
        * vip	(ocf:heartbeat:IPaddr2):	 Started node1
        * website	(ocf:heartbeat:apache):	 Started node1
    total 4
    -rw-r--r--. 1 root root system_u:object_r:admin_home_t:s0 9 May  8 00:02 index.html
    curl: (22) The requested URL returned error: 403
