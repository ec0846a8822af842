# A value that was set by hand never changes.
node1# lab answer predict none
node1# pcs node attribute node1 pingd=1000; pcs node attribute node2 pingd=1000
node1# pcs constraint location web rule score-attribute=pingd defined pingd
