node1# pcs resource meta db resource-stickiness=10
node1# pcs property set priority-fencing-delay=15s
node1# pcs stonith update fence pcmk_delay_base=
wait# 20
