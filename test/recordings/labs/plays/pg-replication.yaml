obstacle: In one attempt on a busy computer, the solution's 40 s ended before the standby was synchronous, and it was never promoted.
nodes: [node1, node2]
