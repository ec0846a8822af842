import type { Program } from '../../../shell/process';

/** `systemd-detect-virt` */
export const detectVirtualization: Program = async (process) => {
  const kind = { kvm: 'kvm', container: 'systemd-nspawn', none: 'none' }[process.machine.virtualization];
  await process.stdout.write(`${kind}\n`);
  return kind === 'none' ? 1 : 0;
};
