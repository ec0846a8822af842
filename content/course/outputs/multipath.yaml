# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    360014057be86e745bf84eed9d951346f
    360014057be86e745bf84eed9d951346f
  - |-
    data (360014057be86e745bf84eed9d951346f) dm-0 LIO-ORG,data
    size=2.0G features='0' hwhandler='1 alua' wp=rw
    |-+- policy='service-time 0' prio=50 status=active
    | `- 6:0:0:0 sdb 8:16 active ready running
    `-+- policy='service-time 0' prio=50 status=enabled
      `- 7:0:0:0 sdc 8:32 active ready running
questions:
  multipath-twice: |-
    NAME SIZE WWN
    sdb    2G 0x60014057be86e745bf84eed9d951346f
    sdc    2G 0x60014057be86e745bf84eed9d951346f
