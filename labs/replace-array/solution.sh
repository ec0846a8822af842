node1-2# iscsiadm -m discovery -t sendtargets -p 192.168.90.130 --login
node1# vgextend data /dev/sdc
node2# lvmdevices --adddev /dev/disk/by-path/*:new-lun-0
node1# pvmove /dev/sdb /dev/sdc
node1# vgreduce data /dev/sdb
node1-2# lvmdevices --deldev /dev/disk/by-path/*:blocks-lun-0
node1-2# iscsiadm -m node -p 192.168.90.140 --logout
node1-2# iscsiadm -m node -p 192.168.90.140 -o delete
