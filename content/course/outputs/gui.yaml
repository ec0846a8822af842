# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      node1: Online
      node2: Online
      node3: Offline
      * Online: [ node1 node2 node3 ]
questions:
  gui-offline: |2-
      node1: Offline
      node2: Online
      node3: Online
      * Online: [ node1 node2 node3 ]
      * web	(ocf:pacemaker:Dummy):	 Started node1
