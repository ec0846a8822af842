The nodes have no MariaDB.
