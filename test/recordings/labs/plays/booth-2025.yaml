It needs six nodes, and the rig has five.
