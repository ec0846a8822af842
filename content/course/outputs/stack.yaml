# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    corosync
    pacemakerd
    pacemaker-based
    pacemaker-fence
    pacemaker-execd
    pacemaker-attrd
    pacemaker-sched
    pacemaker-contr
  - |2-
      * web	(ocf:pacemaker:Dummy):	 Started node1
      * Clone Set: db-clone [db] (promotable):
        * Promoted: [ node1 ]
        * Unpromoted: [ node2 node3 ]
questions:
  stack-roles: |2-
      * Clone Set: db-clone [db] (promotable):
        * Promoted: [ node1 ]
        * Unpromoted: [ node2 node3 ]
  stack-dc: |2-
      * Current DC: node3 (version 2.1.5-8.el9-a3f44794f94) - partition with quorum
      * web	(ocf:pacemaker:Dummy):	 Started node1
