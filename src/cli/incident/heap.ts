import { setFlagsFromString } from 'node:v8';

/**
 * On a machine with much memory, V8 lets garbage pile up to several times what is in use. This command may run on a cluster node,
 * beside the services, so it has the garbage collected sooner.
 */
export function keepHeapSmall(): void {
  setFlagsFromString('--semi-space-growth-factor=1');
  setFlagsFromString('--heap-growing-percent=20');
}
