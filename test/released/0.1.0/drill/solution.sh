node1# true
