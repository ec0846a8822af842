- common: drbd-any-role
  explains: [site]
  attempts:
    - from: wrong/any-role.sh

- common: drbd-after-start
  explains: [site]
  attempts:
    - from: wrong/after-start.sh

- common: fstab
  explains: [release]
  attempts:
    - from: wrong/fstab.sh
