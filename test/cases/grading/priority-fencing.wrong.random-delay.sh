# "own delay may be at most 5 seconds"
# witness: node1# pcs property | grep priority-fencing
node1# pcs resource meta database priority=100
node1# pcs property set priority-fencing-delay=20
node1# pcs stonith update fence pcmk_delay_base= pcmk_delay_max=8
