# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Error: option --future not recognized

    Usage: pcs [-f file] [-h] [commands]...
questions:
  versions-warning: |-
    Deprecation Warning: Using '--group' is deprecated and will be replaced with 'group' in a future release. Specify --future to switch to the future behavior.
    exit status 0
  versions-too-new: |-
    0.11.5

    Usage: pcs status ...
        [status] [--full] [--hide-inactive]
compared:
  - - tools: course
      output: |-
        0.11.5
        Pacemaker 2.1.5
    - tools: current
      output: |-
        0.12.0.2
        Pacemaker 3.0.0
  - - tools: course
      output: |-
        Waiting for the cluster to apply configuration changes...
        resource 'db' is running on node 'node2'
    - tools: current
      output: |-
        Deprecation Warning: Using '--group' is deprecated and will be replaced with 'group' in a future release. Specify --future to switch to the future behavior.
        Deprecation Warning: Using '--wait' is deprecated. Instead, use the 'pcs status wait' command to wait for the cluster to settle into stable state. Use the 'pcs status query resource' commands to verify that the resource is in the expected state after the wait.
        Waiting for the cluster to apply configuration changes...
        resource 'db' is running on node 'node2'
  - - tools: course
      output: |-
        Colocation Constraints:
          shop with web (score:100)
        Deprecation Warning: This command is deprecated and will be removed. Please use 'pcs constraint colocation config' instead.
    - tools: current
      output: "Error: This command has been replaced with 'pcs constraint colocation config'. See 'man pcs' -> Changes in pcs-0.12."
  - - tools: course
      output: |-
        Location Constraints:
          Resource: kvm
            Enabled on:
              Node: node3 (score:100)
          Resource: web
            Enabled on:
              Node: node1 (score:100)
              Node: node2 (score:50)
        Ordering Constraints:
        Colocation Constraints:
          shop with web (score:100)
        Ticket Constraints:
    - tools: current
      output: |-
        Location Constraints:
          resource 'kvm' prefers node 'node3' with score 100
          resource 'web' prefers node 'node1' with score 100
          resource 'web' prefers node 'node2' with score 50
        Colocation Constraints:
          resource 'shop' with resource 'web'
            score=100
  - - tools: course
      output: "  * web\t(ocf:pacemaker:Dummy):\t Started node1 (unmanaged)"
    - tools: current
      output: "  * web\t(ocf:pacemaker:Dummy):\t Started node1 (maintenance)"
