# This is right only until the database moves again.
node1# lab answer predict node1
node1# pcs stonith update fence pcmk_delay_base='node1:0s;node2:15s'
