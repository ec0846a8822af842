- common: tie-breaker-for-two
  explains: [web-failover, database-failover, weaknesses]
  attempts:
    - from: wrong/tie-breaker.sh

- common: not-enabled-at-boot
  explains: [cluster]
  attempts:
    - replace:
        ' --enable --start': ' --start'

- common: service-enabled
  explains: [review, weaknesses]
  attempts:
    - append: node1-2# systemctl enable httpd

- common: crossed-plugs
  explains: [fencing, web-failover, database-failover, weaknesses]
  attempts:
    - replace:
        node1.example.com:node1;node2.example.com:node2: node1.example.com:node2;node2.example.com:node1
