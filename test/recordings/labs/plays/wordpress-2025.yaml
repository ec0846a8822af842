The nodes have no MariaDB or PHP.
