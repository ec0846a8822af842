# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      * Node node1: standby
      * Online: [ node2 node3 ]
      * web	(ocf:pacemaker:Dummy):	 Started node2
  - |2-
                  *** Resource management is DISABLED ***
      The cluster will not attempt to start, stop or recover services
      * web	(ocf:pacemaker:Dummy):	 Started node1 (unmanaged)
questions:
  maintenance-forgotten: |2-
      * Online: [ node1 node2 node3 ]
      * web	(ocf:pacemaker:Dummy):	 Started node1 (unmanaged)
