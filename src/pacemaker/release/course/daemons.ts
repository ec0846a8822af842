import type { DaemonFacts } from '../facts/daemons';

export const daemons: DaemonFacts = {
  membership: (isMember) => String(isMember),
  controllerState: (isOnline) => (isOnline ? 'online' : 'offline'),
  origins: { result: 'do_update_resource', history: 'do_lrm_query_internal' },
  updateClient: ({ client }) => client,
  reword: (_, text) => [text],
  overlooksConfirmedMonitors: true,
  remembersConfigurationErrors: false,
};
