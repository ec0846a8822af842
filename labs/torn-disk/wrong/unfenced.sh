# Restores the order and leaves the cause.
node1# tar -xf /root/backup.tar -C /srv/orders 1002.txt
node1# lab answer gone 1004
