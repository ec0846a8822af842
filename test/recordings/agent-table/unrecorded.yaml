pacemaker:remote: It has no program to run. The controller makes the connection itself.
heartbeat:exportfs: It can be recorded, on a real kernel, but has not been yet.
heartbeat:Filesystem: It can be recorded, on a real kernel, but has not been yet.
heartbeat:iscsi: It can be recorded, on a real kernel, but has not been yet.
heartbeat:iSCSILogicalUnit: It can be recorded, on a real kernel, but has not been yet.
heartbeat:iSCSITarget: It can be recorded, on a real kernel, but has not been yet.
heartbeat:LVM-activate: It can be recorded, on a real kernel, but has not been yet.
heartbeat:lvmlockd: It can be recorded, on a real kernel, but has not been yet.
heartbeat:nfsnotify: It can be recorded, on a real kernel, but has not been yet.
heartbeat:Stateful: It can be recorded, beside a running cluster, but has not been yet.
heartbeat:SysInfo: It can be recorded, beside a running cluster, but has not been yet.
linbit:drbd: It can be recorded, on a real kernel, but has not been yet.
pacemaker:attribute: It can be recorded, beside a running cluster, but has not been yet.
pacemaker:booth-site: It can be recorded, beside a running cluster, but has not been yet.
pacemaker:controld: It can be recorded, on a real kernel, but has not been yet.
pacemaker:HealthCPU: It can be recorded, beside a running cluster, but has not been yet.
pacemaker:HealthIOWait: It can be recorded, beside a running cluster, but has not been yet.
pacemaker:SysInfo: It can be recorded, beside a running cluster, but has not been yet.
