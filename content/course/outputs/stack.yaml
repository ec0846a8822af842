# Recorded from the simulator; see docs/course.md.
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
questions: {}
