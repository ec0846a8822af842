# The fallback switches one of two power cords, so it reports success while the node runs on.
node1# pcs cluster setup shop node1 --enable --start --wait=120
node1# pcs property set stonith-enabled=false
node1# systemctl disable --now httpd
node1# pcs resource create web systemd:httpd op monitor interval=10s --group shop --wait
node1# pcs resource delete web
node1# pcs resource create web apache statusurl=http://127.0.0.1/server-status op monitor interval=10s timeout=10s --group shop --wait
node1# systemctl disable --now postgresql
node1# pcs resource create db systemd:postgresql op monitor interval=10s --group shop --before web --wait
node1-2# dnf -qy install elrepo-release; dnf -qy install kmod-drbd9x drbd9x-utils
node1-2# firewall-cmd --permanent --add-port=7788/tcp; firewall-cmd --reload
node1-2# cat > /etc/drbd.d/r0.res <<END
resource r0 {
  device /dev/drbd0;
  disk /dev/sdb;
  meta-disk internal;
  on node1 { address 10.1.0.11:7788; }
  on node2 { address 10.1.0.12:7788; }
}
END
node1-2# drbdadm create-md r0
node1-2# drbdadm up r0
node1# drbdadm primary --force r0; drbdadm wait-sync r0
node1# pcs resource disable shop --wait
node1# nmcli connection modify eth0 -ipv4.addresses 192.168.90.200/24
node1# nmcli connection up eth0
node1# pcs resource defaults update resource-stickiness=100
node1# pcs cluster node add node2 --enable --start --wait=120
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group shop --before web
node1# mkfs.xfs /dev/drbd0
node1# mount /dev/drbd0 /mnt; cp -a /var/lib/pgsql/data/. /mnt/
node1# umount /mnt
node1# pcs resource create mirror ocf:linbit:drbd drbd_resource=r0 op monitor interval=29s role=Promoted monitor interval=31s role=Unpromoted promotable notify=true
node1# pcs resource create fs Filesystem device=/dev/drbd0 directory=/var/lib/pgsql/data fstype=xfs --group shop --before db
node1# pcs constraint colocation add shop with Promoted mirror-clone
node1# pcs constraint order promote mirror-clone then start shop
node1# pcs resource enable shop --wait
node1# pcs stonith create bmc1 fence_ipmilan ip=10.0.0.11 username=admin password=centos lanplus=1 pcmk_host_list=node1 pcmk_delay_base=5s
node1# pcs stonith create bmc2 fence_ipmilan ip=10.0.0.12 username=admin password=centos lanplus=1 pcmk_host_list=node2
node1# pcs property set stonith-enabled=true
node1-2# sed -i '/^resource/a\  net { fencing resource-and-stonith; }\n  handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }' /etc/drbd.d/r0.res; drbdadm adjust r0
node1# pcs stonith create pdu2 fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map='node1:1;node2:2'
node1# for n in 1 2; do pcs stonith level add 1 node$n bmc$n; pcs stonith level add 2 node$n pdu2; done
