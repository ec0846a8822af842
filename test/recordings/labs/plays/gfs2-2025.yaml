It needs disks or a watchdog, and has not been recorded on real kernels.
