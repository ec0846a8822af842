- says: recovery-cluster-nodes of node3 and node4
  without: cluster stop
  replace:
    recovery-cluster-nodes: second
  fails: clusters

- says: Register the second as the recovery site
  without: set-recovery-site
  fails: roles

- says: At both sites, create the resources
  without: [node1# pcs resource create web-service, resource disable, cluster stop, node3# pcs resource enable]
  fails: normal

- says: Run it at the primary site only
  without: node1# pcs resource enable
  fails: normal

- says: Shut down the primary site's nodes or stop their cluster
  without: cluster stop
  fails: takeover

- says: start the service at the recovery site yourself
  without: node3# pcs resource enable
  fails: takeover

- says: and then start the service
  replace:
    pcs resource disable: ssh node3 pcs resource enable
  fails: order

- says: Another node must take over
  append: node3# pcs resource ban web-group node4.example.com --wait
  fails: node-lost
