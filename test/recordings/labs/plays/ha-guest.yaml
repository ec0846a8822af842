It needs guests with an operating system inside the nodes.
