# Two nodes with fencing, and a virtual IP in the group shop. The small web service stockd is installed, but doesn't run.
# world: after-practice-pair
node1# pcs resource delete web; pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group shop --wait
node1-2# dnf -y install stockd; firewall-cmd --permanent --add-port=8080/tcp; firewall-cmd --reload
