# The nodes share a disk that only node3 has.
node1# pcs cluster setup shop node1 --enable --start --wait=120
node1# pcs property set stonith-enabled=false
node1# systemctl disable --now httpd
node1# pcs resource create web systemd:httpd op monitor interval=10s --group shop --wait
node1# pcs resource delete web
node1# pcs resource create web apache statusurl=http://127.0.0.1/server-status op monitor interval=10s timeout=10s --group shop --wait
node1# systemctl disable --now postgresql
node1# pcs resource create db systemd:postgresql op monitor interval=10s --group shop --before web --wait
node3# dnf -qy install targetcli; systemctl enable --now target; firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
node3# t=iqn.2026-01.com.example:shop; targetcli backstores/block create shop /dev/sdb; targetcli iscsi/ create $t; targetcli iscsi/$t/tpg1/luns create /backstores/block/shop
node3# for n in node1 node2; do targetcli iscsi/iqn.2026-01.com.example:shop/tpg1/acls create iqn.2026-01.com.example:$n; done; targetcli saveconfig
node1-2# dnf -qy install iscsi-initiator-utils; echo InitiatorName=iqn.2026-01.com.example:$(hostname -s) > /etc/iscsi/initiatorname.iscsi
node1-2# iscsiadm -m discovery -t sendtargets -p 192.168.90.13 --login; sleep 2
node1# pcs resource disable shop --wait
node1# nmcli connection modify eth0 -ipv4.addresses 192.168.90.200/24
node1# nmcli connection up eth0
node1# pcs resource defaults update resource-stickiness=100
node1# pcs cluster node add node2 --enable --start --wait=120
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group shop --before web
node1# mkfs.xfs /dev/disk/by-path/ip-192.168.90.13:3260-iscsi-iqn.2026-01.com.example:shop-lun-0
node1# mount /dev/disk/by-path/ip-192.168.90.13:3260-iscsi-iqn.2026-01.com.example:shop-lun-0 /mnt; cp -a /var/lib/pgsql/data/. /mnt/
node1# umount /mnt
node1# pcs resource create fs Filesystem device=/dev/disk/by-path/ip-192.168.90.13:3260-iscsi-iqn.2026-01.com.example:shop-lun-0 directory=/var/lib/pgsql/data fstype=xfs --group shop --before db
node1# pcs resource enable shop --wait
node1# pcs stonith create bmc1 fence_ipmilan ip=10.0.0.11 username=admin password=centos lanplus=1 pcmk_host_list=node1 pcmk_delay_base=5s
node1# pcs stonith create bmc2 fence_ipmilan ip=10.0.0.12 username=admin password=centos lanplus=1 pcmk_host_list=node2
node1# pcs property set stonith-enabled=true
node1# for p in 1 2; do pcs stonith create pdu$p fence_apc ip=10.0.0.2$p username=apc password=apc pcmk_host_map='node1:1;node2:2'; done
node1# for n in 1 2; do pcs stonith level add 1 node$n bmc$n; done
node1# for n in 1 2; do pcs stonith level add 2 node$n pdu1 pdu2; done
