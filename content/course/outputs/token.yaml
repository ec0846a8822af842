# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Local node ID 4, transport knet
    LINK ID 0 udp
    	addr	= 192.168.90.140
    	status:
    		nodeid:          1:	connected
    		nodeid:          2:	connected
    		nodeid:          3:	connected
    		nodeid:          4:	localhost
  - |-
    runtime.config.totem.consensus (u32) = 5160
    runtime.config.totem.token (u32) = 4300
questions:
  token-link: |-
    Local node ID 1, transport knet
    LINK ID 0 udp
    	addr	= 192.168.90.110
    	status:
    		nodeid:          1:	localhost
    		nodeid:          2:	connected
    		nodeid:          3:	disconnected
    		nodeid:          4:	connected
  token-detection: |-
    runtime.config.totem.consensus (u32) = 13560
    runtime.config.totem.token (u32) = 11300
