It builds the hypervisor and its guests, which the rig replaces.
