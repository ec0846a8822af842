# node1 and node2 share an iSCSI disk, which a second cluster mirrors on node3 and node4.

# Stage: restart
node1# pcs cluster setup shop node1 --enable --start --wait=120
# Optional: only the stages before fencing need it.
node1# pcs property set stonith-enabled=false
# Precaution: only the cluster should start its services.
node1# systemctl disable --now httpd
# Optional: the next stage replaces it.
node1# pcs resource create web systemd:httpd op monitor interval=10s --group shop --wait

# Stage: monitor
node1# pcs resource delete web
node1# pcs resource create web apache statusurl=http://127.0.0.1/server-status op monitor interval=10s timeout=10s --group shop --wait

# Stage: database
# Precaution: only the cluster should start its services.
node1# systemctl disable --now postgresql
node1# pcs resource create db systemd:postgresql op monitor interval=10s --group shop --before web --wait

# Stage: pair
node3-4# dnf -qy install targetcli; firewall-cmd --permanent --add-service=iscsi-target
node3-4# dnf -qy install elrepo-release; dnf -qy install kmod-drbd9x drbd9x-utils
# Precaution: one open side is enough to connect, but either may call the other.
node3-4# firewall-cmd --permanent --add-port=7788/tcp; firewall-cmd --reload
node3-4# cat > /etc/drbd.d/r0.res <<END
resource r0 {
  device /dev/drbd0;
  disk /dev/sdb;
  meta-disk internal;
  on node3 { address 10.1.0.13:7788; }
  on node4 { address 10.1.0.14:7788; }
}
END
node3-4# drbdadm create-md r0
# Precaution: the first synchronisation should be over before the cluster relies on it.
node3-4# drbdadm up r0
node3# drbdadm primary --force r0; drbdadm wait-sync r0
node3# pcs cluster setup san node3 node4 --enable --start --wait=120
node3# pcs property set stonith-enabled=false
node3# pcs resource defaults update resource-stickiness=100
node3# pcs resource create mirror ocf:linbit:drbd drbd_resource=r0 op monitor interval=29s role=Promoted monitor interval=31s role=Unpromoted promotable notify=true
node3# pcs resource create target iSCSITarget iqn=iqn.2026-01.com.example:shop portals=192.168.90.201:3260 allowed_initiators='iqn.2026-01.com.example:node1 iqn.2026-01.com.example:node2' --group san
# Precaution: the group would otherwise find the promoted node by failing elsewhere.
node3# pcs constraint colocation add san with Promoted mirror-clone
node3# pcs constraint order promote mirror-clone then start san
node3# pcs resource create lun iSCSILogicalUnit target_iqn=iqn.2026-01.com.example:shop lun=0 path=/dev/drbd0 --group san
node3# pcs resource create portal IPaddr2 ip=192.168.90.201 cidr_netmask=24 --group san --wait
node1-2# dnf -qy install iscsi-initiator-utils; echo InitiatorName=iqn.2026-01.com.example:$(hostname -s) > /etc/iscsi/initiatorname.iscsi
node1-2# iscsiadm -m discovery -t sendtargets -p 192.168.90.201 --login; sleep 2
# Precaution: a database must be at rest while its files are copied.
node1# pcs resource disable shop --wait
# Precaution: node1 would boot with the address, whichever node has it then.
node1# nmcli connection modify eth0 -ipv4.addresses 192.168.90.200/24
# Precaution: until it is activated again, the connection keeps the address.
node1# nmcli connection up eth0
# Precaution: the shop should not move just because a node has joined.
node1# pcs resource defaults update resource-stickiness=100
node1# pcs cluster node add node2 --enable --start --wait=120
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group shop --before web
node1# mkfs.xfs /dev/disk/by-path/ip-192.168.90.201:3260-iscsi-iqn.2026-01.com.example:shop-lun-0
node1# mount /dev/disk/by-path/ip-192.168.90.201:3260-iscsi-iqn.2026-01.com.example:shop-lun-0 /mnt; cp -a /var/lib/pgsql/data/. /mnt/
# Precaution: a mount that the cluster doesn't know of keeps the disk from moving.
node1# umount /mnt
node1# pcs resource create fs Filesystem device=/dev/disk/by-path/ip-192.168.90.201:3260-iscsi-iqn.2026-01.com.example:shop-lun-0 directory=/var/lib/pgsql/data fstype=xfs --group shop --before db
node1# pcs resource enable shop --wait

# Stage: fencing
# Precaution: the PDUs of the last stage could fence alone, but not while one of them is dead.
node1# pcs stonith create bmc1 fence_ipmilan ip=10.0.0.11 username=admin password=centos lanplus=1 pcmk_host_list=node1 pcmk_delay_base=5s
# Precaution: the same holds for this node.
node1# pcs stonith create bmc2 fence_ipmilan ip=10.0.0.12 username=admin password=centos lanplus=1 pcmk_host_list=node2
node1# pcs property set stonith-enabled=true
# Precaution: the PDUs of the last stage could fence alone, but not while one of them is dead.
node3# pcs stonith create bmc3 fence_ipmilan ip=10.0.0.13 username=admin password=centos lanplus=1 pcmk_host_list=node3 pcmk_delay_base=5s
# Precaution: the same holds for this node.
node3# pcs stonith create bmc4 fence_ipmilan ip=10.0.0.14 username=admin password=centos lanplus=1 pcmk_host_list=node4
node3# pcs property set stonith-enabled=true

# Stage: mirror-fencing
node3-4# sed -i '/^resource/a\  net { fencing resource-and-stonith; }\n  handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }' /etc/drbd.d/r0.res; drbdadm adjust r0

# Stage: retries
# The target may come back long after the shop has given up on its disk.
node1# pcs resource defaults update failure-timeout=20s

# Stage: pdus
node1# for p in 1 2; do pcs stonith create pdu$p fence_apc ip=10.0.0.2$p username=apc password=apc pcmk_host_map='node1:1;node2:2'; done
# Precaution: with the BMC first, fencing also works while a PDU is dead.
node1# for n in 1 2; do pcs stonith level add 1 node$n bmc$n; done
node1# for n in 1 2; do pcs stonith level add 2 node$n pdu1 pdu2; done
node3# for p in 1 2; do pcs stonith create pdu$p fence_apc ip=10.0.0.2$p username=apc password=apc pcmk_host_map='node3:3;node4:4'; done
# Precaution: with the BMC first, fencing also works while a PDU is dead.
node3# for n in 3 4; do pcs stonith level add 1 node$n bmc$n; done
node3# for n in 3 4; do pcs stonith level add 2 node$n pdu1 pdu2; done
