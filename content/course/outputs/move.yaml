# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - "Error: Unable to ensure that moved resource 'web' will stay on the same node after a constraint used for moving it is removed."
  - |2-
      Resource: web
        Enabled on:
          Node: node1 (score:100) (id:location-web-node1-100)
          Node: node2 (score:50) (id:location-web-node2-50)
        Disabled on:
          Node: node2 (score:-INFINITY) (role:Started) (id:cli-ban-web-on-node2)
  - |2-
      * web	(ocf:pacemaker:Dummy):	 Started node2
    Failcounts for resource 'web'
      node1: 1
questions:
  move-forgotten: |2-
      * web	(ocf:pacemaker:Dummy):	 Stopped
      Resource: web
        Enabled on:
          Node: node1 (score:100) (id:location-web-node1-100)
          Node: node2 (score:50) (id:location-web-node2-50)
        Disabled on:
          Node: node2 (score:-INFINITY) (role:Started) (id:cli-ban-web-on-node2)
          Node: node3 (score:-INFINITY) (role:Started) (id:cli-ban-web-on-node3)
  move-failed-before: |2-
      * web	(ocf:pacemaker:Dummy):	 Started node2
    Failcounts for resource 'web'
      node1: 1
    Location Constraints:
      Resource: kvm
        Enabled on:
          Node: node3 (score:100)
      Resource: web
        Enabled on:
          Node: node1 (score:100)
          Node: node2 (score:50)
