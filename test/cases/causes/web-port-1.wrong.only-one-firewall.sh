# One node admits the port, and no server listens on it.
prod2# firewall-cmd --add-port=8008/tcp --permanent; firewall-cmd --reload
