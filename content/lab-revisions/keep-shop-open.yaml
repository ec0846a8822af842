# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: e2be6d5981e0b295
  releases:
    - 1.4.0
  lab:
    id: keep-shop-open
    format: 14
    title:
      ko: 쇼핑몰 지키기
      en: Keep the shop open
    world: ready
    topology:
      domain: ""
      networks:
        - name: front
          subnet: 192.168.90.0/24
        - name: back
          subnet: 10.1.0.0/24
      pdus:
        - address: 10.0.0.21
        - address: 10.0.0.22
      machines:
        - name: node1
          bmc:
            address: 10.0.0.11
        - name: node2
          bmc:
            address: 10.0.0.12
        - name: node3
          bmc:
            address: 10.0.0.13
        - name: node4
          bmc:
            address: 10.0.0.14
      disks:
        - name: sdb
          size: 1G
          machines:
            - node1
        - name: sdb
          size: 1G
          machines:
            - node2
        - name: sdb
          size: 1G
          machines:
            - node3
        - name: sdb
          size: 1G
          machines:
            - node4
    machines:
      - node1
      - node2
      - node3
      - node4
      - host
    tolerated: all
    customers:
      order: http://192.168.90.200/
      form: item=ORDER
      list: http://192.168.90.200/
      earlier:
        - 1001-tea
        - 1002-rice
        - 1003-soap
    goals:
      - id: open
        weight: 0
        text:
          ko: 쇼핑몰이 열려 있습니다.
          en: The shop is open.
        succeeds: host# curl -fsm 3 http://192.168.90.200/
    promises:
      - id: web-crash
        title:
          ko: Apache 종료
          en: Apache dies
        keepsOrders: true
        under:
          - kill
        chapter: resource
      - id: web-hang
        title:
          ko: Apache 멈춤
          en: Apache hangs
        keepsOrders: true
        under:
          - hang
        chapter: nines
      - id: db-crash
        title:
          ko: DB 종료
          en: Database dies
        keepsOrders: true
        under:
          - kill-database
        chapter: constraint
      - id: power-cut
        title:
          ko: 전원 차단
          en: A power cut
        keepsOrders: true
        under:
          - power-off
        weight: 3
        chapter: drbd-cluster
      - id: freeze
        title:
          ko: 노드 멈춤
          en: A frozen node
        keepsOrders: true
        under:
          - freeze
        weight: 2
        chapter: stonith
      - id: dead-disk
        title:
          ko: 디스크 고장
          en: A dead disk
        keepsOrders: true
        under:
          - disk
        weight: 2
        chapter: drbd
      - id: stale-copy
        title:
          ko: 뒤처진 사본
          en: A stale copy
        keepsOrders: true
        under:
          - replication
        weight: 2
        chapter: drbd-cluster
      - id: dead-bmc
        title:
          ko: BMC 고장
          en: A dead BMC
        keepsOrders: true
        under:
          - bmc
          - pdu
        within: 180
        weight: 2
        chapter: fence-levels
      - id: cut-cable
        title:
          ko: 케이블 단선
          en: A cut cable
        keepsOrders: true
        under:
          - uplink
          - switch
        chapter: links
      - id: dark-room
        title:
          ko: 전체 정전
          en: A blackout
        keepsOrders: true
        under:
          - blackout
        within: 300
        chapter: outages
    files:
      - from: files/index.php
        machine: node1
        to: /root/index.php
  files:
    before.sh: |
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
    files/index.php: |
      <?php
      // POST item=NAME places an order, and GET lists the orders.
      header('Content-Type: text/plain');

      function close_shop() {
          http_response_code(503);
          exit("The shop is closed.\n");
      }

      // The database on this machine, which knows Apache by its account.
      $db = pg_connect('dbname=shop');
      if (!$db) close_shop();

      if (isset($_POST['item'])) {
          $item = $_POST['item'];
          if (!pg_query_params($db, 'INSERT INTO orders (item) VALUES ($1)', [$item])) close_shop();
          exit("Thank you for your order: $item\n");
      }

      $orders = pg_query($db, 'SELECT item FROM orders ORDER BY id');
      if (!$orders) close_shop();

      echo "The shop is open.\n";
      while ($order = pg_fetch_row($orders)) echo $order[0], "\n";
