about: "`multipath.conf`, as `multipath -t` reads it."
nodes: [node1]
kernels: true
files:
  /root/good: |
    defaults {
      user_friendly_names yes
      find_multipaths yes
      no_path_retry 12
    }
    blacklist {
      devnode "^vd[a-z]"
    }
    multipaths {
      multipath {
        wwid 36001405111111112222333344445555
        alias shop
        path_grouping_policy multibus
      }
    }
before: |
  node1$ cp /root/good /etc/multipath.conf
looks:
  check: {on: node1, run: 'multipath -t 2>&1 > /root/settings | sed "s/^.* | //"'}
  settings:
    on: node1
    run: sed -n '/^defaults/,/^}/p; /^multipaths/,/^}/p' /root/settings | grep -E 'friendly|path_retry|path_selector|alias |wwid |policy'
    read:
      values: {match: '^\t+(.*)'}
rows:
  file-missing:
    steps: |
      node1$ rm /etc/multipath.conf
  file-empty:
    steps: |
      node1$ : > /etc/multipath.conf
  crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/multipath.conf
  section-misspelt:
    steps: |
      node1$ sed -i 's/^defaults/default/' /etc/multipath.conf
  section-twice:
    steps: |
      node1$ printf 'defaults {\n  no_path_retry fail\n}\n' >> /etc/multipath.conf
  outer-section-missing:
    steps: |
      node1$ sed -i '/^multipaths/d; $d' /etc/multipath.conf
  inner-section-missing:
    steps: |
      node1$ sed -i '/^  multipath {/d; /^  }/d' /etc/multipath.conf
  brace-on-next-line:
    steps: |
      node1$ sed -i 's/^defaults {/defaults\n{/' /etc/multipath.conf
  brace-without-space:
    steps: |
      node1$ sed -i 's/ {/{/' /etc/multipath.conf
  brace-missing:
    steps: |
      node1$ sed -i '5d' /etc/multipath.conf
  last-brace-missing:
    steps: |
      node1$ sed -i '$d' /etc/multipath.conf
  brace-extra:
    steps: |
      node1$ sed -i '5a }' /etc/multipath.conf
  brace-after-value:
    steps: |
      node1$ sed -i '5d; s/retry 12/retry 12 }/' /etc/multipath.conf
  one-line:
    steps: |
      node1$ sed -i '1,5c defaults { user_friendly_names yes no_path_retry 12 }' /etc/multipath.conf
  equals:
    steps: |
      node1$ sed -i 's/retry 12/retry = 12/' /etc/multipath.conf
  equals-without-spaces:
    steps: |
      node1$ sed -i 's/retry 12/retry=12/' /etc/multipath.conf
  semicolons:
    steps: |
      node1$ sed -i 's/retry 12/&;/; s/alias shop/&;/' /etc/multipath.conf
  keyword-misspelt:
    steps: |
      node1$ sed -i 's/no_path_retry/no_path_retries/' /etc/multipath.conf
  keyword-twice:
    steps: |
      node1$ sed -i '/no_path_retry/a no_path_retry fail' /etc/multipath.conf
  value-missing:
    steps: |
      node1$ sed -i 's/retry 12/retry/' /etc/multipath.conf
  retry-word:
    steps: |
      node1$ sed -i 's/retry 12/retry forever/' /etc/multipath.conf
  policy-misspelt:
    steps: |
      node1$ sed -i 's/multibus/multi_bus/' /etc/multipath.conf
  policy-old-name:
    steps: |
      node1$ sed -i '/^defaults/a default_path_grouping_policy multibus' /etc/multipath.conf
  selector-unquoted:
    steps: |
      node1$ sed -i '/^defaults/a path_selector round-robin 0' /etc/multipath.conf
  selector-quoted:
    steps: |
      node1$ sed -i '/^defaults/a path_selector "round-robin 0"' /etc/multipath.conf
  friendly-names-true:
    steps: |
      node1$ sed -i 's/names yes/names true/; /alias/d' /etc/multipath.conf
  find-strict:
    steps: |
      node1$ sed -i 's/find_multipaths yes/find_multipaths strict/' /etc/multipath.conf
  alias-in-defaults:
    steps: |
      node1$ sed -i '/alias/d; /^defaults/a alias shop' /etc/multipath.conf
  alias-with-space:
    steps: |
      node1$ sed -i 's/alias shop/alias shop disk/' /etc/multipath.conf
  alias-open-quote:
    steps: |
      node1$ sed -i 's/alias shop/alias "shop/' /etc/multipath.conf
  wwid-without-3:
    steps: |
      node1$ sed -i 's/wwid 3/wwid /' /etc/multipath.conf
  wwid-in-brackets:
    steps: |
      node1$ sed -i 's/wwid \(.*\)/wwid (\1)/' /etc/multipath.conf
  wwid-missing:
    steps: |
      node1$ sed -i '/wwid/d' /etc/multipath.conf
  blacklist-sd:
    steps: |
      node1$ sed -i 's/\^vd/^sd/' /etc/multipath.conf
  blacklist-glob:
    steps: |
      node1$ sed -i 's/"^vd.*"/"*"/' /etc/multipath.conf
  blacklist-bad-pattern:
    steps: |
      node1$ sed -i 's/a-z]/a-z/' /etc/multipath.conf
  blacklist-with-exception:
    steps: |
      node1$ sed -i 's/devnode .*/wwid ".*"/' /etc/multipath.conf
      node1$ printf 'blacklist_exceptions {\n  wwid "^36001405"\n}\n' >> /etc/multipath.conf
  device-without-product:
    steps: |
      node1$ printf 'devices {\n  device {\n    vendor "LIO-ORG"\n    no_path_retry fail\n  }\n}\n' >> /etc/multipath.conf
  old-keywords:
    steps: |
      node1$ sed -i '/^defaults/a udev_dir /dev\ngetuid_callout "/lib/udev/scsi_id -g -u /dev/%n"' /etc/multipath.conf
