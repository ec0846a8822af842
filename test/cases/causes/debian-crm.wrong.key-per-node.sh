# The idea: each node generates its own corosync key, as with ssh host keys.
node1-2# apt install -y pacemaker crmsh fence-agents
node1-2# corosync-keygen
node1# printf 'totem {\n version: 2\n cluster_name: duo\n crypto_cipher: aes256\n crypto_hash: sha256\n}\nnodelist {\n node {\n name: node1\n nodeid: 1\n ring0_addr: 192.168.90.110\n }\n node {\n name: node2\n nodeid: 2\n ring0_addr: 192.168.90.120\n }\n}\nquorum {\n provider: corosync_votequorum\n two_node: 1\n}\nlogging {\n to_syslog: yes\n}\n' > /etc/corosync/corosync.conf
node1# scp /etc/corosync/corosync.conf node2:/etc/corosync/
node1-2# systemctl restart corosync pacemaker
wait# 30
node1# crm configure primitive f2 stonith:fence_virsh params ip=192.168.122.1 username=root password=centos pcmk_host_list=node2 op monitor interval=60s
node1# crm configure primitive f1 stonith:fence_virsh params ip=192.168.122.1 username=root password=centos pcmk_host_list=node1 pcmk_delay_base=5s op monitor interval=60s
node1-2# apt install -y apache2; systemctl disable --now apache2
node1# crm configure primitive vip ocf:heartbeat:IPaddr2 params ip=192.168.90.200 cidr_netmask=24 op monitor interval=10s
node1# crm configure primitive web systemd:apache2 op monitor interval=10s timeout=100s
node1# crm configure group site vip web
