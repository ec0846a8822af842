start:
  - on: node1
    run: |-
      echo 'totem {
      version: 2
      cluster_name: ha_cluster_lab
      token: 10000
      }
      nodelist {
      node {
      ring0_addr: node1.example.com
      name: node1.example.com
      nodeid: 1
      }
      }
      quorum {
      provider: corosync_votequorum
      }' > /etc/corosync/corosync.conf; systemctl start corosync pacemaker; sleep 30
  - on: node1
    run: crm_attribute -n stonith-enabled -v false; cibadmin --empty > /root/cib.xml
before:
  17:
    - on: node1
      run: vgchange -y --systemid "" vg_old; vgchange -ay vg_old; lvcreate -y -l 100%FREE -n lv_httpd vg_httpd; vgchange -an vg_ha_lvm vg_httpd vg_nfs
    - on: node1
      run: for part in resources constraints; do CIB_file=/root/cib.xml cibadmin -Q -o $part | cibadmin --replace -o $part -p; done
    - on: node1
      run: crm_resource --wait --timeout=60
