# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
      * Resource Group: shop:
        * vip	(ocf:heartbeat:IPaddr2):	 Started node1
        * stock	(systemd:stockd):	 Started node1
    No answer
questions:
  own-agent-hang: |-
    active
    No answer
