# Of two nodes, the first wins a fence race.
a# pcs -f /tmp/cib.xml stonith update fence-{{a}} pcmk_delay_base=10s
