- common: service-enabled
  explains: [servers, group, weaknesses]
  attempts:
    - append: node1-3# systemctl enable mariadb

- common: fstab
  explains: [servers, group]
  attempts:
    - append: node1# echo '/dev/wp-vg/wp-lv /wp xfs defaults 0 0' >> /etc/fstab

- common: fencing-off
  explains: [cluster]
  attempts:
    - append: node1# pcs property set stonith-enabled=false
