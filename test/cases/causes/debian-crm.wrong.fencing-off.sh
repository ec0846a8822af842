node1-2# apt install -y pacemaker crmsh fence-agents
node1# corosync-keygen
node1# printf '%s\n' 'totem {' 'version: 2' 'cluster_name: duo' 'crypto_cipher: aes256' 'crypto_hash: sha256' '}' 'nodelist {' 'node {' 'name: node1' 'nodeid: 1' 'ring0_addr: 192.168.90.110' '}' 'node {' 'name: node2' 'nodeid: 2' 'ring0_addr: 192.168.90.120' '}' '}' 'quorum {' 'provider: corosync_votequorum' 'two_node: 1' '}' 'logging {' 'to_syslog: yes' '}' > /etc/corosync/corosync.conf
node1# scp /etc/corosync/{authkey,corosync.conf} node2:/etc/corosync/
node1-2# systemctl restart corosync pacemaker
wait# 30
node1# crm configure property stonith-enabled=false
node1-2# apt install -y apache2
node1-2# systemctl disable --now apache2
node1# crm configure primitive vip ocf:heartbeat:IPaddr2 params ip=192.168.90.200 cidr_netmask=24 op monitor interval=10s
node1# crm configure primitive web systemd:apache2 op monitor interval=10s timeout=100s
node1# crm configure group site vip web
wait# 30
