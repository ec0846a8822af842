# The first line is refused. The second adds the link, but prefers it.
prod1# pcs cluster link add eth2
prod1# pcs cluster link add prod1=10.81.20.61 prod2=10.81.20.62 options link_priority=10
