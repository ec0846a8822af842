import type { DaemonFacts } from '../daemons';

export const daemons: DaemonFacts = {
  membership: (isMember) => String(isMember),
  controllerState: (isOnline) => (isOnline ? 'online' : 'offline'),
  origins: { result: 'do_update_resource', history: 'do_lrm_query_internal' },
  reword: (_, text) => text,
  remembersConfigurationErrors: false,
};
