# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
     Name       State    Autostart   Persistent
    ---------------------------------------------
     default    active   yes         yes
     internal   active   yes         yes
     storage    active   yes         yes
questions: {}
