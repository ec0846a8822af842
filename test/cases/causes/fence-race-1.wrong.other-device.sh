# The delay is on the device that fences the node which should lose.
prod1# pcs stonith update fence-prod2 pcmk_delay_base=10s
