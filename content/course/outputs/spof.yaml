# Recorded from the simulator; see docs/course.md.
text:
  - |-
    reboot of node2 successful: delegate=node1, client=pacemaker-controld.614, origin=node1, completed='2023-05-08 00:02:22Z'
    1 event found
      * Online: [ node1 ]
      * OFFLINE: [ node2 ]
      * web	(ocf:pacemaker:Dummy):	 Started node1
questions:
  spof-twice: |2-
      * Online: [ node1 ]
      * OFFLINE: [ node2 ]
      * web	(ocf:pacemaker:Dummy):	 Started node1
      * Online: [ node2 ]
      * OFFLINE: [ node1 ]
      * web	(ocf:pacemaker:Dummy):	 Started node2
