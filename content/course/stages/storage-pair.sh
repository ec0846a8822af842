# Two storage servers whose cluster promotes a mirror, and node3 as an initiator. Nothing is exported yet.
# world: after-mirror
host# virsh destroy node4; virsh undefine node4
node1# mount /dev/drbd0 /mnt; echo '2 chairs for Han' > /mnt/orders; umount /mnt
node1-2# dnf -y --enablerepo=highavailability install fence-agents-virsh; systemctl disable --now drbd
node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
node1# pcs cluster setup storage node1.example.com node2.example.com --enable --start --wait=120; pcs resource defaults update resource-stickiness=100
node1# pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node1.example.com:node1;node2.example.com:node2' pcmk_delay_base='node1.example.com:5s;node2.example.com:0s'
node1# pcs resource create mirror ocf:linbit:drbd drbd_resource=r0 op monitor interval=29s role=Promoted monitor interval=31s role=Unpromoted promotable notify=true; sleep 40; crm_resource --wait
node3# dnf -y install iscsi-initiator-utils; echo InitiatorName=iqn.2023-02.com.example:node3.init > /etc/iscsi/initiatorname.iscsi
