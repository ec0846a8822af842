import type { DaemonFacts } from '../facts/daemons';
import { reword } from './log-wordings';

const timeOrZero = (isSo: boolean, since: number) => String(isSo ? since : 0);

export const daemons: DaemonFacts = {
  membership: timeOrZero,
  controllerState: timeOrZero,
  origins: { result: 'controld_update_resource_history', history: 'controld_query_executor_state' },
  updateClient: ({ user }) => user,
  reword,
  overlooksConfirmedMonitors: false,
  remembersConfigurationErrors: true,
};
