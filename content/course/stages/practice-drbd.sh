# Two nodes with fencing. Pacemaker promotes DRBD on node1, where Apache serves a page from it.
# world: after-mirror
host# for n in node3 node4; do virsh destroy $n; virsh undefine $n; done
node1-2# dnf -y --enablerepo=highavailability install fence-agents-virsh httpd; firewall-cmd --permanent --add-service=http; firewall-cmd --reload
node1-2# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1-2# systemctl disable --now drbd
node1# pcs host auth -u hacluster -p centos node1 node2
node1# pcs cluster setup mirror node1 node2 --start --wait=120; pcs resource defaults update resource-stickiness=100
node1# pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=node1,node2 pcmk_delay_base='node1:5s;node2:0s'
node1# pcs resource create data ocf:linbit:drbd drbd_resource=r0 op monitor interval=29s role=Promoted monitor interval=31s role=Unpromoted promotable clone-max=2 notify=true --wait
node1# pcs resource create fs Filesystem device=/dev/drbd0 directory=/var/www/html fstype=xfs --group web --disabled
node1# pcs constraint colocation add web with Promoted data-clone; pcs constraint order promote data-clone then start web
node1# pcs resource enable fs --wait
node1# echo 'Served from the replicated disk' > /var/www/html/index.html; restorecon -R /var/www/html; sync
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group web
node1# pcs resource create website apache statusurl=http://127.0.0.1/server-status --group web --wait
