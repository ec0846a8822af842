import type { UsageScreen } from '../types';

export const qdevice: UsageScreen = {
  title: 'Usage: pcs qdevice <command>',
  about: "Manage a quorum device provider on this host (model 'net' only).",
  gap: true,
  entries: [
    [['status <device model> [--full] [<cluster name>]'], 'Show the state of the provider.'],
    [['setup model <device model> [--enable] [--start]'], 'Set the provider up.'],
    [['destroy <device model>'], 'Remove it.'],
    [['start <device model>'], 'Start it.'],
    [['stop <device model>'], 'Stop it.'],
    [['kill <device model>'], 'End it at once.'],
    [['enable <device model>'], 'Start it at boot.'],
    [['disable <device model>'], "Don't start it at boot."],
  ],
};
