# The way back from today's kinds of task to each earlier edition, newest first. src/lab/format/changes.ts describes the paths.
# Only starts and values go back. An old link has today's request, checks and solutions.

- edition: 1
  changes:
    access-rights/setup: |
      nodes# useradd {{account}}
      a# pcs resource create {{app}} ocf:pacemaker:Dummy meta target-role=Started
    self-fencing/requirements/shared-disk/setup: null
    self-fencing/requirements/shared-disk/values: {sbdDisk: [/dev/vdb]}
