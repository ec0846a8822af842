Containers use the recording computer's kernel, which had no bonding driver. The real kernels have one, but can't lose the carrier of an interface.
