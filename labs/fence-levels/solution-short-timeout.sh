# A shorter wait for a BMC that is dead, and a gap in the levels' numbers.
node1# lab answer predict none
node1# for pdu in 21 22; do pcs stonith create apc$pdu fence_apc ip=10.0.0.$pdu username=apc password=apc pcmk_host_map='node2:2;node1:1'; done
# Optional: the second level gets its turn sooner.
node1# for n in node1 node2; do pcs stonith update bmc-$n pcmk_reboot_timeout=15s; done
node1# for n in node1 node2; do pcs stonith level add 1 $n bmc-$n; done
node1# for n in node1 node2; do pcs stonith level add 5 $n apc22 apc21; done
