/** The steps by which pcs gives nodes sbd, whether to all of them or to one that joins. */
import { lookup, writeFile } from '../../../../machine/files';
import { configPath } from '../../sbd/settings';
import { watchdogs } from '../../sbd/watchdog';
import type { Pcs } from '../context';
import { error } from '../reports';
import { type Answer, askHosts, contactReport, type RemoteHost, type RemoteWork } from '../rpc/client';
import { readKnownHosts } from '../rpc/hosts';

/** What each node is to have. */
export interface SbdPlan {
  watchdogOf(node: string): string;
  disksOf(node: string): string[];
  configOf(node: string): string;
}

/** One step on all nodes; who can't be reached ends it, or with --skip-offline is left out. Gives those that answered. */
export async function onNodes<T>(pcs: Pcs, nodes: readonly string[], work: RemoteWork<T>): Promise<Answer<T>[]> {
  const answers = await askHosts(pcs, readKnownHosts(pcs), nodes, work);
  const silent = answers.filter(({ contact }) => contact.kind !== 'connected');
  for (const { host, contact } of answers)
    if (contact.kind !== 'connected') pcs.report(contactReport(host, contact, pcs.options.skipOffline, true));
  if (silent.length > 0) pcs.stopOnErrors();
  return answers.filter(({ contact }) => contact.kind === 'connected');
}

/** A step that pcs announces, and then confirms node by node. `work` gives a node's errors. */
interface Stage {
  readonly title: string;
  readonly done: string;
  readonly work: RemoteWork<readonly string[]>;
}

export async function runStage(pcs: Pcs, nodes: readonly string[], { title, done, work }: Stage): Promise<void> {
  pcs.note(`${title}...`);
  for (const { host, value: errors = [] } of await onNodes(pcs, nodes, work)) {
    pcs.report(...errors.map((message) => error(message)));
    if (errors.length === 0) pcs.note(`${host}: ${done}`);
  }
}

/** What a node lacks for the request. */
function* shortcomings({ host, machine }: RemoteHost, request: SbdPlan, trustsWatchdog: boolean): Generator<string> {
  if (!lookup(machine, '/usr/sbin/sbd')) yield `${host}: Required cluster services not installed: 'sbd'`;
  const watchdog = request.watchdogOf(host);
  if (!trustsWatchdog && !watchdogs(machine).some(({ path }) => path === watchdog))
    yield `Watchdog '${watchdog}' does not exist on node '${host}'`;
  for (const disk of request.disksOf(host)) {
    const kind = lookup(machine, disk)?.kind;
    if (kind !== 'block') yield `${host}: device '${disk}' ${kind ? 'is not a block device' : 'not found'}`;
  }
}

export const inspection = (request: SbdPlan, trustsWatchdog: boolean): Stage => ({
  title: 'Running SBD pre-enabling checks',
  done: 'SBD pre-enabling checks done',
  work: async (node) => [...shortcomings(node, request, trustsWatchdog)],
});

export const distribution = (request: SbdPlan): Stage => ({
  title: 'Distributing SBD config',
  done: 'SBD config saved',
  async work(node) {
    node.transact((machine, { epoch, now }) =>
      writeFile(machine, configPath(machine), request.configOf(node.host), { time: epoch + now, makeParents: true }),
    );
    return [];
  },
});

export const switching = (verb: 'enable' | 'disable'): Stage => ({
  title: verb === 'enable' ? 'Enabling sbd' : 'Disabling sbd',
  done: `sbd ${verb}d`,
  async work(node) {
    await node.capture(['systemctl', verb, 'sbd']);
    return [];
  },
});
