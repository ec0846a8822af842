node1# pcs cluster cib work.xml
node1# pcs -f work.xml resource create gateway ocf:pacemaker:ping host_list=192.168.90.1 multiplier=1000 dampen=15s op monitor interval=10s clone
node1# pcs cluster cib-push work.xml --config
node1# pcs -f work.xml constraint location web rule score-attribute=pingd defined pingd
wait# 30
