# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      Resource: vip
        Enabled on:
          Node: node2 (score:500) (id:location-vip-node2-500)
        Disabled on:
          Node: node3 (score:-INFINITY) (id:location-vip-node3--INFINITY)
      Resource: web
        Enabled on:
          Node: node1 (score:100) (id:location-web-node1-100)
          Node: node2 (score:50) (id:location-web-node2-50)
    Ordering Constraints:
      start vip then start web (kind:Mandatory) (id:order-vip-web-mandatory)
    Colocation Constraints:
      web with vip (score:INFINITY) (id:colocation-web-vip-INFINITY)
    Ticket Constraints:
questions:
  constraint-apart: |2-
      * web	(ocf:pacemaker:Dummy):	 Started node1
      * vip	(ocf:heartbeat:IPaddr2):	 Started node2
    Ordering Constraints:
      start vip then start web (kind:Mandatory)
    Colocation Constraints:
