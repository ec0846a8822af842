import type { UsageScreen } from '../types';

export const config: UsageScreen = {
  title: 'Usage: pcs config [commands]...',
  about: 'Show, save and restore the cluster configuration.',
  gap: true,
  entries: [
    [['[show]'], 'Show the whole configuration.'],
    [['backup [filename]'], 'Save the configuration files in a tarball.'],
    [['restore [--local] [filename]'], 'Put the files of a tarball back on all nodes, or here only (--local).'],
    [['checkpoint'], 'List checkpoints.'],
    [['checkpoint view <checkpoint_number>'], 'Show a checkpoint.'],
    [
      ['checkpoint diff <checkpoint_number> <checkpoint_number>'],
      "Show what differs between two checkpoints ('live' is the present configuration).",
    ],
    [['checkpoint restore <checkpoint_number>'], 'Go back to a checkpoint.'],
  ],
};
