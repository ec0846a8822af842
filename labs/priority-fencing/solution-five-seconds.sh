# The longest fixed delay that is allowed, and a preference that the stickiness outweighs.
node1# lab answer predict node1
node1# pcs resource meta db priority=10
node1# pcs property set priority-fencing-delay=15s
# Optional: a weak preference does no harm.
node1# pcs constraint location database prefers node2=50
node1# pcs stonith update fence pcmk_delay_base=5s
