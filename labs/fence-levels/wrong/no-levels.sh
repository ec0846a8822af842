# Any one device counts as enough, and one PDU cuts only one of two power supplies.
node1# lab answer predict none
node1# pcs stonith create pdu-a fence_apc ip=10.0.0.21 username=apc password=apc pcmk_host_map='node1:1;node2:2'
node1# pcs stonith create pdu-b fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map='node1:1;node2:2'
