# Only one node has the edit.
prod1# sed -i 's/token: 20000/token: 4000/' /etc/corosync/corosync.conf
prod1# corosync-cfgtool -R
