# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Target: node1
      Level 1 - bmc-node1
      Level 2 - pdu-a,pdu-b
    Target: node2
      Level 1 - bmc-node2
      Level 2 - pdu-a,pdu-b
questions:
  fence-levels-survived: |-
    Target: node2
      Level 1 - pdu-a
      Level 2 - pdu-b
    Node: node2 fenced
    1 packets transmitted, 1 received, 0% packet loss, time 0ms
