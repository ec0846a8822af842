It is about NetworkManager, which the nodes lack.
