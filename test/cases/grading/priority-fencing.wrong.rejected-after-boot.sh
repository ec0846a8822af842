# The task is done, but node2 no longer lets the website's clients in after a reboot.
node1# pcs resource meta db priority=100; pcs property set priority-fencing-delay=20
node1# pcs stonith update fence pcmk_delay_base=
node2# firewall-cmd --permanent --add-rich-rule='rule family=ipv4 destination address=192.168.90.200 port port=80 protocol=tcp reject'
