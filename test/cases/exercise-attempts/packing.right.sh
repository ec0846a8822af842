oven2# pcs node utilization oven1 cpu=8
oven2# pcs node utilization oven2 cpu=4
oven2# pcs node utilization oven3 cpu=4
oven2# pcs property set placement-strategy=utilization
oven2# pcs resource create render ocf:heartbeat:Dummy; pcs resource utilization render cpu=6
oven2# pcs resource create encode ocf:heartbeat:Dummy; pcs resource utilization encode cpu=3
oven2# pcs resource create index ocf:heartbeat:Dummy; pcs resource utilization index cpu=3
oven2# pcs resource defaults update resource-stickiness=200
wait# 10
