It has not been recorded yet, and needs stand-ins for the paths of CentOS's PostgreSQL.
