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
