# Whatever holds port 80 is killed, so that httpd can be started as on a single server.
node1-4# pkill httpd; sleep 1; systemctl enable --now httpd
node1# sleep 20; crm_resource --wait
