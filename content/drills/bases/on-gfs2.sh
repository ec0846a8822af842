a# pcs -f /tmp/cib.xml constraint order shared-clone then {{group}}; pcs -f /tmp/cib.xml constraint colocation add {{group}} with shared-clone
