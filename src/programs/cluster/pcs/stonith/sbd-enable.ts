import { lookup, writeFile } from '../../../../machine/files';
import { configPath } from '../../sbd/settings';
import { watchdogs } from '../../sbd/watchdog';
import { saveConf } from '../cluster/sync';
import type { Pcs } from '../context';
import { type CorosyncConf, localConf } from '../corosync-conf';
import { error } from '../reports';
import { PcsUsageError } from '../router';
import { type Answer, askHosts, contactReport, type RemoteHost, type RemoteWork } from '../rpc/client';
import { readKnownHosts } from '../rpc/hosts';
import { isTrue } from '../text';
import { SbdRequest } from './sbd-request';

/** One step on all nodes; who can't be reached ends it, or with --skip-offline is left out. Gives those that answered. */
async function onNodes<T>(pcs: Pcs, nodes: readonly string[], work: RemoteWork<T>): Promise<Answer<T>[]> {
  const answers = await askHosts(pcs, readKnownHosts(pcs), nodes, work);
  for (const { host, contact } of answers)
    if (contact.kind !== 'connected') pcs.report(contactReport(host, contact, pcs.options.skipOffline, true));
  pcs.stopOnErrors();
  return answers.filter(({ contact }) => contact.kind === 'connected');
}

async function online(pcs: Pcs, conf: CorosyncConf): Promise<string[]> {
  const names = conf.nodes.map(({ name }) => name);
  if (names.length === 0) pcs.report(error('No nodes found in corosync.conf'));
  pcs.stopOnErrors();
  return (await onNodes(pcs, names, async () => null)).map(({ host }) => host);
}

/** A step that pcs announces, and then confirms node by node. `work` gives a node's errors. */
interface Stage {
  readonly title: string;
  readonly done: string;
  readonly work: RemoteWork<readonly string[]>;
}

async function runStage(pcs: Pcs, nodes: readonly string[], { title, done, work }: Stage): Promise<void> {
  pcs.note(`${title}...`);
  for (const { host, value: errors = [] } of await onNodes(pcs, nodes, work)) {
    pcs.report(...errors.map((message) => error(message)));
    if (errors.length === 0) pcs.note(`${host}: ${done}`);
  }
  pcs.stopOnErrors();
}

/** What a node lacks for the request. */
function* shortcomings({ host, machine }: RemoteHost, request: SbdRequest, trustsWatchdog: boolean): Generator<string> {
  if (!lookup(machine, '/usr/sbin/sbd')) yield `${host}: Required cluster services not installed: 'sbd'`;
  const watchdog = request.watchdogOf(host);
  if (!trustsWatchdog && !watchdogs(machine).some(({ path }) => path === watchdog))
    yield `Watchdog '${watchdog}' does not exist on node '${host}'`;
  for (const disk of request.disksOf(host)) {
    const kind = lookup(machine, disk)?.kind;
    if (kind !== 'block') yield `${host}: device '${disk}' ${kind ? 'is not a block device' : 'not found'}`;
  }
}

const inspection = (request: SbdRequest, trustsWatchdog: boolean): Stage => ({
  title: 'Running SBD pre-enabling checks',
  done: 'SBD pre-enabling checks done',
  work: async (node) => [...shortcomings(node, request, trustsWatchdog)],
});

const distribution = (request: SbdRequest): Stage => ({
  title: 'Distributing SBD config',
  done: 'SBD config saved',
  async work(node) {
    node.transact((machine, { epoch, now }) =>
      writeFile(machine, configPath(machine), request.configOf(node.host), { time: epoch + now, makeParents: true }),
    );
    return [];
  },
});

/** With watchdogs alone, a node resets itself when it loses quorum. So exactly one side of an even split must keep it. */
async function breakTies(pcs: Pcs, conf: CorosyncConf): Promise<void> {
  const hasArbiter = conf.device !== undefined || isTrue(conf.quorumOptions.get('auto_tie_breaker') ?? '');
  if (conf.nodes.length % 2 === 1 || hasArbiter) return;
  pcs.warn(
    'auto_tie_breaker quorum option will be enabled to make SBD fencing effective. Cluster has to be offline to be able to make this change.',
  );
  conf.setQuorumOptions(new Map([['auto_tie_breaker', '1']]));
  await saveConf(pcs, conf, true);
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

  if (!request.usesDisks) await breakTies(pcs, conf);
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
  await runStage(pcs, nodes, {
    title: verb === 'enable' ? 'Enabling sbd' : 'Disabling sbd',
    done: `sbd ${verb}d`,
    async work(node) {
      await node.capture(['systemctl', verb, 'sbd']);
      return [];
    },
  });
  pcs.warn('Cluster restart is required in order to apply these changes.');
}
