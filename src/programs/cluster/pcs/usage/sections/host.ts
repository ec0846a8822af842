import type { UsageScreen } from '../types';

export const host: UsageScreen = {
  title: 'Usage: pcs host [commands]...',
  about: 'Manage the hosts this machine may command through pcsd.',
  gap: true,
  entries: [
    [
      ['auth (<host name> [addr=<address>[:<port>]])... [-u <username>]', '        [-p <password>]'],
      "Authorize this machine at the pcsd of hosts, as hacluster. Without addr= the host's name is its address; port 2224 unless given.",
    ],
    [['deauth [<host name>]...'], 'Delete the tokens of hosts, or all, here or in the whole cluster.'],
  ],
};
