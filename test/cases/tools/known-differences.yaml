- reason: "artefact: The CentOS build adds a default stickiness to an empty CIB, and the recording is Debian's."
  cases:
    - course/cib-push-invalid:18
    - course/patch-a-changed-cib:13
    - course/patch-a-changed-cib:14
    - current/cib-push-invalid:18
- reason: "wording: Deleting several resources deliberately names the pcs version that can, where the real one prints its usage."
  cases: [course/create-mistakes:35]
- reason: "artefact: The recording machine was named node1, like a node of the CIB. Ours is node1.example.com."
  cases:
    - course/crm-attribute-types:4
    - course/crm-attribute-types:5
    - course/crm-attribute-types:11
    - course/crm-attribute-types:18
    - course/crm-attribute-types:20
- reason: "wording: The real tool also logs its failed assertions when it has no input."
  cases: [course/malformed-xml:6, course/malformed-xml:11]
- reason: "wording: The real validator reports other errors for an empty cib element."
  cases: [course/malformed-xml:14]
- reason: "artefact: pcs config shows the recording machine's own corosync.conf."
  cases: [course/old-schema-master-element:10, course/old-show-commands:21]
- reason: The real pcs fails to patch a CIB this old, and ours doesn't.
  cases: [course/old-schema-master-element:13, course/old-schema-master-element:14]
- reason: "artefact: The agent's own validation failed on the recording machine, which lacked the interface or the ip command."
  cases:
    - current/colocation-role-old-syntax:2
    - current/update-unique-option:1
    - current/update-unique-option:3
    - current/update-unique-option:4
    - current/update-unique-option:5
    - current/update-unique-option:6
    - current/update-unique-option:7
    - current/update-unique-option:9
- reason: "artefact: The output has the clock time of the recording."
  cases: [current/implicit-bans:9, current/implicit-bans:14]
- reason: "chance: The real error lists the allowed values in an arbitrary order."
  cases: [current/order-syntax-and-ids:11]
