# "wait for 10 to 30 seconds"
# witness: node1# pcs property | grep priority-fencing
node1# crm_resource -r db --meta -p priority -v INFINITY
node1# crm_attribute -n priority-fencing-delay -v 30000ms
node1# pcs stonith update fence pcmk_delay_base=5
