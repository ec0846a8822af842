# Every resource counts, the database most of all. A short random delay settles a tie.
node1# lab answer predict node1
# Optional: the other resources count too.
node1# pcs resource defaults update priority=1
node1# pcs resource meta database priority=100
node1# pcs property set priority-fencing-delay=20
node1# pcs stonith update fence pcmk_delay_base= pcmk_delay_max=3s
