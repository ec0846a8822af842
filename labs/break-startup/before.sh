# A node that starts alone takes the other for dead.
node1# pcs property set startup-fencing=false
# Restarting the quorum device's service would also bring back a killed corosync.
node1-2# mkdir /etc/systemd/system/corosync-qdevice.service.d; printf '[Service]\nRestart=no\n' > /etc/systemd/system/corosync-qdevice.service.d/override.conf; systemctl daemon-reload
