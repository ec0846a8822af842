- reason: The node attributes of the pgsql agent are not read.
  cases: [standby-not-replicating.txt]
- reason: The review knows that a file system needs DRBD's primary, but not that a LUN does.
  cases: [lun-apart-from-mirror.txt]
- reason: A line that pcs has wrapped at a hyphen is not joined again.
  cases: [config-wrapped-at-hyphen.txt]
- reason: The messages of LIO and keepalived are quoted, but not explained.
  cases: [target-restored-without-disk.log, vrrp-two-masters.log]
