start:
  - on: node4
    run: mkdir /mnt/data
