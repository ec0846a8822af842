# Two nodes with fencing and a quorum device, and Apache behind a virtual IP on node1.
# world: qdevice
host# for n in node3 node4; do virsh destroy $n; virsh undefine $n; done
qdevice# dnf -y --enablerepo=highavailability install corosync-qnetd; pcs qdevice setup model net --enable --start
node1-2# dnf -y --enablerepo=highavailability install corosync-qdevice fence-agents-virsh httpd
node1-2# firewall-cmd --permanent --add-service=http; firewall-cmd --reload; hostname > /var/www/html/index.html
node1-2# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1# pcs host auth -u hacluster -p centos node1 node2 qdevice
node1# pcs cluster setup pair node1 node2 --enable --start --wait=120
node1# pcs quorum device add model net host=qdevice algorithm=ffsplit; pcs resource defaults update resource-stickiness=100
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group web
node1# pcs resource create website apache statusurl=http://127.0.0.1/server-status --group web
node1# pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=node1,node2 --disabled; crm_resource --wait
node1# pcs stonith enable fence --wait
