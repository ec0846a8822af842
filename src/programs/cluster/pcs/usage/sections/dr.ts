import type { UsageScreen } from '../types';

export const dr: UsageScreen = {
  title: 'Usage: pcs dr <command>',
  about: 'Manage the link to a recovery site.',
  gap: true,
  entries: [
    [['config'], 'Show the configuration.'],
    [['status [--full] [--hide-inactive]'], 'Show the state of both sites.'],
    [['set-recovery-site <recovery site node>'], 'Make this cluster the primary site of another.'],
    [['destroy'], 'Remove the configuration everywhere.'],
  ],
};
