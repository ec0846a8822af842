start:
  - on: node1
    run: cibadmin --empty > /root/cib.xml
  - on: node1
    run: for part in resources constraints; do CIB_file=/root/cib.xml cibadmin -Q -o $part | cibadmin --replace -o $part -p; done
  - on: node1
    run: crm_resource --wait --timeout=60
  - on: node1
    run: crm_resource --cleanup; crm_attribute -n maintenance-mode -v true
before:
  6:
    - on: node1
      run: sed -i -E 's/^(\s*)use_lvmlockd = ./\1use_lvmlockd = 0/' /etc/lvm/lvm.conf
  13:
    - on: node1
      run: mkdir -p /srv/mysql
  23:
    - on: node1
      run: "mkdir -p /var/lib/pgsql/data; chown -R postgres: /var/lib/pgsql"
