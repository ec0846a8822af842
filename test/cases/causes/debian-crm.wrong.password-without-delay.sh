# The fence devices have a wrong password, and no delay either.
node1-2# apt install -y pacemaker crmsh fence-agents
node1# corosync-keygen
node1# cat > /etc/corosync/corosync.conf <<END
totem {
  version: 2
  cluster_name: duo
  crypto_cipher: aes256
  crypto_hash: sha256
}
nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 192.168.90.110
  }
  node {
    name: node2
    nodeid: 2
    ring0_addr: 192.168.90.120
  }
}
quorum {
  provider: corosync_votequorum
  two_node: 1
}
logging {
  to_syslog: yes
}
END
node1# scp /etc/corosync/{authkey,corosync.conf} node2:/etc/corosync/
node1-2# systemctl restart corosync pacemaker
node1# sleep 30
node1# crm configure primitive kill-node2 stonith:fence_virsh params ip=192.168.122.1 username=root password=secret pcmk_host_list=node2 op monitor interval=60s
node1# crm configure primitive kill-node1 stonith:fence_virsh params ip=192.168.122.1 username=root password=secret pcmk_host_list=node1 op monitor interval=60s
node1-2# apt install -y apache2
node1-2# systemctl disable --now apache2
node1# crm configure primitive vip ocf:heartbeat:IPaddr2 params ip=192.168.90.200 cidr_netmask=24 op monitor interval=10s
node1# crm configure primitive web systemd:apache2 op monitor interval=10s timeout=100s
node1# crm configure group site vip web
