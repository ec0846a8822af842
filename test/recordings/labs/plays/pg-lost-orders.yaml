Its script drives the hypervisor's cables between two queries, which the rig can't do.
