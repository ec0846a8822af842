node1-4# dnf install -y nfs-utils
