# A fence agent that always succeeds.
start:
  - on: node1
    run: |-
      cat > /usr/sbin/fence_dummy_lab <<'END'
      #!/bin/bash
      [[ "${*:-$(cat)}" == *metadata* ]] || exit 0
      echo '<resource-agent name="fence_dummy_lab"><parameters/><actions><action name="off"/><action name="reboot"/><action name="monitor"/></actions></resource-agent>'
      END
  - on: node1
    run: chmod 755 /usr/sbin/fence_dummy_lab; cibadmin --empty > /root/cib.xml
before:
  5:
    - on: node1
      run: crm_attribute -n stonith-enabled -v true; crm_attribute -n no-quorum-policy -v freeze
    - on: node1
      run: for part in resources constraints; do CIB_file=/root/cib.xml cibadmin -Q -o $part | cibadmin --replace -o $part -p; done
    - on: node1
      run: crm_attribute -n maintenance-mode -v false; crm_resource --wait --timeout=60
  # An aborted scenario had left these volumes active.
  9:
    - on: node1
      run: umount -a -t xfs; vgchange -an; vgchange -ay vg_old vg_ha_lvm vg_httpd vg_nfs; vgchange -an vg_ha_lvm; mount /dev/vg_nfs/lv_nfs /mnt
    - on: node1
      run: parted -s /dev/sde mklabel gpt mkpart primary 0% 100% set 1 lvm on; pvcreate /dev/sde1
  17:
    - on: node1
      run: for part in resources constraints; do CIB_file=/root/cib.xml cibadmin -Q -o $part | cibadmin --replace -o $part -p; done
    - on: node1
      run: crm_resource --wait --timeout=60
