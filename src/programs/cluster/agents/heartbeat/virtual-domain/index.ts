import { OCF } from '../../../../../pacemaker/executor/agent';
import type { Actions, AgentProcess } from '../../scripted';
import type { Domain } from './domain';
import { migrateFrom, migrateTo } from './migration';
import { monitor } from './monitor';
import { start, stop } from './power';
import { validDomain } from './validation';

const onDomain = (act: (domain: Domain) => Promise<number> | number) => async (run: AgentProcess) =>
  act(await validDomain(run));

/** ocf:heartbeat:VirtualDomain: a guest of libvirt. Its messages are those of the recordings `domain-*`. */
export const actions: Actions = {
  start: onDomain(start),
  stop: onDomain(stop),
  status: onDomain(async (domain) => ((await domain.isActive()) ? OCF.ok : OCF.notRunning)),
  monitor: onDomain(monitor),
  migrate_to: onDomain(migrateTo),
  migrate_from: onDomain(migrateFrom),
  'validate-all': onDomain(() => OCF.ok),
};
