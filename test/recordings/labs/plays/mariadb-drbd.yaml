kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults:
  - &order node1# mysql -e 'create database shop; create table shop.orders (id int primary key); insert into shop.orders values (1001)'
  - power-off node1
show:
  - findmnt -no SOURCE /var/lib/mysql
  - mysql -Ne 'select id from shop.orders'
wrong:
  server-first:
    faults: [*order, look, power-off node1]
    standIns:
      - name: MariaDB's socket
        note: It lies in the data directory, as it does on CentOS.
        setup: printf '[client-server]\nsocket=/var/lib/mysql/mysql.sock\n' > /etc/mysql/mariadb.conf.d/socket.cnf
      - name: No labels
        note: There is no SELinux, so the volume needs no label.
        replace: {'^node1# restorecon .*': ''}
    fails: volume
    says: the mount waits for MariaDB, which is started without its volume
    seen:
      look-2: ['db_server .*Started node1', 'node1: /dev/mapper/vg_db-lv_db', "failed: .*Can't connect .* '/var/lib/mysql/mysql.sock'"]
