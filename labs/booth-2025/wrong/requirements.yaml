- says: Let only one of two sites run a service
  replace:
    service-ticket web-group: service-ticket web-group loss-policy=freeze
  fails: service

- says: They must start at boot
  append: node6# pcs cluster disable
  fails: clusters

- says: Give all three clusters one Booth configuration
  append: node6# rm -f /etc/booth/booth.conf
  fails: booth

- says: and run it
  append: node5# pcs booth delete
  fails: booth

- says: At both sites, create a web service
  without: node3# pcs resource create web-service
  fails: service

- says: with a page
  append: node3# rm -f /var/www/html/index.html
  fails: service

- says: tie it to the ticket
  without: node3# pcs constraint ticket
  fails: service

- says: grant the ticket to one site
  without: ticket grant
  fails: service
