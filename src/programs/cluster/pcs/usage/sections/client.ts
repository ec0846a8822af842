import type { UsageScreen } from '../types';

export const client: UsageScreen = {
  title: 'Usage: pcs client <command>',
  about: 'Manage how the pcs of this user talks to the local pcsd.',
  gap: true,
  entries: [
    [
      ['local-auth [<pcsd-port>] [-u <username>] [-p <password>]'],
      'Authorize the present user at the local pcsd, so that commands that need root work.',
    ],
  ],
};
