# Two sites with fencing. The site that holds the ticket runs Apache behind a virtual IP.
# world: booth
node1-4# dnf -y --enablerepo=highavailability install fence-agents-virsh httpd; firewall-cmd --permanent --add-service=http; firewall-cmd --reload; hostname > /var/www/html/index.html
node1-4# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1# pcs resource delete app; pcs resource defaults update resource-stickiness=100
node1# pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node1.example.com:node1;node2.example.com:node2' pcmk_delay_max=5s; pcs property set stonith-enabled=true
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group web --disabled; pcs constraint ticket add webticket web loss-policy=stop
node1# pcs resource create website apache statusurl=http://127.0.0.1/server-status --group web; pcs resource enable vip; crm_resource --wait
node3# pcs resource delete app; pcs resource defaults update resource-stickiness=100
node3# pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node3.example.com:node3;node4.example.com:node4' pcmk_delay_max=5s; pcs property set stonith-enabled=true
node3# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group web --disabled; pcs constraint ticket add webticket web loss-policy=stop
node3# pcs resource create website apache statusurl=http://127.0.0.1/server-status --group web; pcs resource enable vip; crm_resource --wait
