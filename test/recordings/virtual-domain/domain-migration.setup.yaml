packages: [libvirt-clients, libvirt-daemon-system, qemu-utils]
