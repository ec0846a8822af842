# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    ACLs are enabled

    User: rouser
      Roles: read-only
    Role: read-only
      Description: Read access
      Permission: read xpath /cib (read-only-read)
  - |-
    Error: Unable to update cib
    Call cib_apply_diff failed: Permission denied
questions: {}
