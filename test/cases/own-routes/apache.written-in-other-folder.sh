node1# yum -y install httpd
node1# cd /etc/httpd; printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > status.conf
node1# firewall-cmd --permanent --add-port=80/tcp; firewall-cmd --reload
