# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    pcmk__primitive_assign: web allocation score on node1: 101
    pcmk__primitive_assign: web allocation score on node2: 50
    pcmk__primitive_assign: web allocation score on node3: 0
questions:
  score-next: |-
    pcmk__primitive_assign: web allocation score on node1: 101
    pcmk__primitive_assign: web allocation score on node2: 50
    pcmk__primitive_assign: web allocation score on node3: 70
  score-negative: |2-
      * Online: [ node3 ]
      * web	(ocf:pacemaker:Dummy):	 Stopped
    pcmk__primitive_assign: web allocation score on node3: -10
