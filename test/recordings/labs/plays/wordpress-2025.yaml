kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults:
  - &post node2# mysql -e 'create database blog; create table blog.posts (id int primary key); insert into blog.posts values (1001)'
  - power-off node2
show:
  - mysql -Ne 'select id from blog.posts'
  - curl -sm 5 192.168.90.210 | grep WordPress
  - grep -so lost /var/lib/pacemaker/pcs-alert.log | sort -u
wrong:
  local-database:
    standIns:
      - name: No labels
        note: There is no SELinux, so the volume needs no label.
        replace: {'^node1# chcon .*': ''}
    faults: [*post, look, power-off node2]
    fails: database
    says: by default MariaDB keeps its data in `/var/lib/mysql`, and the volume is mounted elsewhere
    seen:
      look-2: ['node2: 1001']
      3-power-off-node2: ['db_server .*Started node3']
    unseen:
      3-power-off-node2: ['1001']
