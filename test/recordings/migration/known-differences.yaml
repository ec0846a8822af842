- reason: "artefact: The replay runs on CentOS, whose sshd offers more methods than the recorded Debian's."
  cases: [network:3, transient:9]
- reason: "wording: libvirt has two ways to say that QEMU has exited, and the simulator uses one."
  cases: [storage:20]
- reason: "not simulated: qemu-io is not simulated."
  cases: [storage:22]

- reason: The recorded nodes had no KVM, so their QEMU offered no host-passthrough.
  cases:
    - inspection:2
