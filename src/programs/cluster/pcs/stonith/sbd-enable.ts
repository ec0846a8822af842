import { saveConf } from '../cluster/sync';
import type { Pcs } from '../context';
import { type CorosyncConf, localConf } from '../corosync-conf';
import { breakTies } from '../quorum/tie-breaker';
import { error } from '../reports';
import { PcsUsageError } from '../router';
import { SbdRequest } from './sbd-request';
import { distribution, inspection, onNodes, runStage, switching } from './sbd-stages';

async function online(pcs: Pcs, conf: CorosyncConf): Promise<string[]> {
  const names = conf.nodes.map(({ name }) => name);
  if (names.length === 0) pcs.report(error('No nodes found in corosync.conf'));
  pcs.stopOnErrors();
  return (await onNodes(pcs, names, async () => null)).map(({ host }) => host);
}

/** `pcs stonith sbd enable`. */
export async function enableSbd(pcs: Pcs, args: string[]): Promise<void> {
  const request = new SbdRequest(args);
  const conf = localConf(pcs);
  const names = conf.nodes.map(({ name }) => name);
  pcs.stopOnErrors(...request.problems(names, pcs.options.force));

  const nodes = await online(pcs, conf);
  const trustsWatchdog = pcs.options.has('--no-watchdog-validation');
  if (trustsWatchdog) pcs.warn('Not validating the watchdog');
  await runStage(pcs, nodes, inspection(request, trustsWatchdog));
  pcs.stopOnErrors();

  if (!request.usesDisks && breakTies(pcs, conf)) await saveConf(pcs, conf, true);
  await runStage(pcs, nodes, distribution(request));
  await switchService(pcs, nodes, 'enable');
}

/** `pcs stonith sbd disable`. */
export async function disableSbd(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 0) throw new PcsUsageError();
  await switchService(pcs, await online(pcs, localConf(pcs)), 'disable');
}

/** Whether nobody or everybody may count on lost nodes to reset themselves: not before sbd has been restarted. */
async function setWatchdogTimeout(pcs: Pcs, value: string): Promise<void> {
  const { machine } = pcs.process;
  if (!machine.pacemaker?.cib) return;
  await pcs.process.capture(
    value === ''
      ? ['crm_attribute', '--type', 'crm_config', '--name', 'stonith-watchdog-timeout', '--delete']
      : ['crm_attribute', '--type', 'crm_config', '--name', 'stonith-watchdog-timeout', '--update', value],
  );
}

async function switchService(pcs: Pcs, nodes: readonly string[], verb: 'enable' | 'disable'): Promise<void> {
  await setWatchdogTimeout(pcs, verb === 'enable' ? '' : '0');
  await runStage(pcs, nodes, switching(verb));
  pcs.warn('Cluster restart is required in order to apply these changes.');
}
