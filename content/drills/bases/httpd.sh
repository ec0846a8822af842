nodes# dnf -y install httpd; firewall-cmd --permanent --add-service=http; firewall-cmd --reload
nodes# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/status.conf
