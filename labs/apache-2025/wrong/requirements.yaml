- says: runs on node1 or node3
  without: node3# dnf
  fails: nodes

- says: never on node2
  without: avoids node2
  replace:
    apache statusurl=http://127.0.0.1/server-status: systemd:httpd
  append: |
    node2# dnf -y install httpd
    node2# pcs resource refresh
  fails: nodes

- says: and fencing must keep working
  append: node1# pcs property set stonith-enabled=false
  fails: safe

- says: add /dev/sdd to vg_ha_lvm
  replace:
    /dev/sdd: /dev/sde
  fails: volume

- says: Add the new disk on the other nodes too
  replace:
    in node2 node3: in node3
  fails: volume

- says: let HTTP through their firewalls
  without: node3# firewall-cmd
  fails: nodes

- says: mount the volume on the document root
  replace:
    directory=/var/www/html: directory=/srv
  append: node3# echo 'Hello Apache' > /var/www/html/index.html
  fails: page

- says: where and after the volume group is activated
  without: constraint order
  fails: mounted

- says: a page that says Hello Apache
  append: node1# echo Hello > /var/www/html/index.html
  fails: page

- says: add the virtual IP 192.168.90.254
  replace:
    '90.254': '90.253'
  fails: page

- says: and the web server to the group
  append: |
    node1# pcs resource group remove httpd_group website
    node1# pcs constraint colocation add website with httpd_group
    node1# pcs constraint order httpd_group then website
  fails: page
