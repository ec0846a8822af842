# Recorded from the simulator; see docs/course.md.
text:
  - "  * web\t(ocf:pacemaker:Dummy):\t Started node1"
  - |2-
      * Online: [ node2 node3 ]
      * OFFLINE: [ node1 ]
      * web	(ocf:pacemaker:Dummy):	 Started node2
questions:
  intro-failover: |2-
      * Online: [ node2 node3 ]
      * OFFLINE: [ node1 ]
      * web	(ocf:pacemaker:Dummy):	 Started node2
