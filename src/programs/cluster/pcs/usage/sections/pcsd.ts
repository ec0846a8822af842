import type { UsageScreen } from '../types';

export const pcsd: UsageScreen = {
  title: 'Usage: pcs pcsd [commands]...',
  about: 'Manage the pcs daemon.',
  gap: true,
  entries: [
    [['certkey <certificate file> <key file>'], 'Use this certificate and key.'],
    [['status [<node>]...'], "Show which hosts' pcsd can be reached."],
    [['sync-certificates'], 'Copy the certificate to all nodes.'],
    [['deauth [<token>]...'], 'Delete tokens that others use to command this host.'],
  ],
};
