- says: two clusters that start at boot
  append: node4# pcs cluster disable
  fails: clusters

- says: must be able to fence each other
  append: node3# pcs property set stonith-enabled=false
  fails: fencing

- says: all five machines the same booth configuration
  append: node4# rm -f /etc/booth/booth.conf
  fails: config

- says: The ticket expires after 120 seconds
  replace:
    expire=120: expire=180
  fails: daemons

- says: as a service that starts at boot
  append: arbitrator# pcs booth disable
  fails: daemons

- says: a Dummy resource app
  replace:
    pacemaker:Dummy: pacemaker:Stateful
  fails: ticket

- says: stops when the ticket is lost
  replace:
    loss-policy=stop: loss-policy=freeze
  fails: ticket

- says: Grant the ticket to either site
  without: ticket grant
  fails: ticket
