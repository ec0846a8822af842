# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    ticket: webticket, leader: 192.168.90.221, expires: 2023-05-08 00:05:00
      * app	(ocf:pacemaker:Dummy):	 Started node2
questions: {}
