# The site is down while the cluster isn't monitoring it.
node1# pcs property set maintenance-mode=true; sleep 5; pkill httpd; sleep 30; pcs resource debug-start website; pcs property set maintenance-mode=false
node1-2# iscsiadm -m discovery -t sendtargets -p 192.168.90.130 --login
node1# vgextend data /dev/sdc
node2# lvmdevices --adddev /dev/sdc
node1# pvmove /dev/sdb /dev/sdc
node1# vgreduce data /dev/sdb
node1-2# lvmdevices --deldev /dev/sdb
node1-2# iscsiadm -m node -p 192.168.90.140 --logout; iscsiadm -m node -p 192.168.90.140 -o delete
