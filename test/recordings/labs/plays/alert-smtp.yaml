The nodes have no mail server.
