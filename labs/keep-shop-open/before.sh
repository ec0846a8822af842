# What every design needs, so that the work is the design: the packages, the shop's program and the logins.
node1-4# dnf -qy --enablerepo=highavailability install httpd php php-pgsql postgresql-server fence-agents-ipmilan fence-agents-apc
node1-4# firewall-cmd --permanent --add-service=http; firewall-cmd --reload; systemctl enable --now php-fpm
node1-4# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/status.conf
node1# ssh-keygen -q -N '' -f ~/.ssh/id_rsa; echo 'StrictHostKeyChecking accept-new' > ~/.ssh/config
node1# for n in node{1..4}; do sshpass -p centos ssh-copy-id $n; done
node1-4# pcs host auth -u hacluster -p centos node{1..4}
node1# mv /root/index.php /var/www/html/; restorecon -R /var/www/html
node1# for n in node{2..4}; do scp /var/www/html/index.php $n:/var/www/html/; done

# The shop runs on node1 alone.
node1# postgresql-setup --initdb; systemctl enable --now postgresql httpd
node1# su - postgres -c "createuser apache; createdb -O apache shop"
node1# runuser -u apache -- psql shop -c 'CREATE TABLE orders (id serial PRIMARY KEY, item text NOT NULL)'
node1# nmcli connection modify eth0 +ipv4.addresses 192.168.90.200/24; nmcli connection up eth0
host# for item in 1001-tea 1002-rice 1003-soap; do curl -fsS -d item=$item http://192.168.90.200/; done
node1-4# sync
