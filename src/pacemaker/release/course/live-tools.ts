import type { LiveToolFacts } from '../facts/live-tools';

export const liveTools: LiveToolFacts = {
  attrdUpdater: {
    queriesAll: true,
    unreachable: () => 'Could not connect to attrd: Connection refused',
  },
  crmNode: {
    unreachable: (_, reason) => [`error: Could not connect to controller: ${reason}`],
    dangerous:
      'The supplied command is considered dangerous.  To prevent accidental destruction of the cluster, the --force flag is required in order to proceed.',
    partition: (names) => names.map((name) => `${name} `).join(''),
  },
  crmadmin: {
    unreachable: (server, reason) =>
      `error: Could not connect to ${server}: ${reason}\nerror: Command failed: ${reason}`,
    noCib: ['error: Command failed: Input file not available', 66],
  },
};
