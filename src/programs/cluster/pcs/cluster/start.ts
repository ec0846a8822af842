import { entryOf } from '../../../../kernel/records';
import { exists } from '../../../../machine/files';
import { noticeNotSimulated } from '../../../../machine/support-notice';
import { readCib } from '../../../../pacemaker/cib/access';
import { CibError } from '../../../../pacemaker/cib/errors';
import { hasJoined, isMember } from '../../../../pacemaker/cib/node-state';
import type { World } from '../../../../world/world';
import { childNamed } from '../../../../xml/walk';
import type { Pcs } from '../context';
import { localConf } from '../corosync-conf';
import { PcsError } from '../errors';
import { parseTimeout } from '../options';
import { PcsUsageError } from '../router';
import { askHosts, oldComplaint, ROOT, requestTimeout } from '../rpc/client';
import { type KnownHosts, readKnownHosts } from '../rpc/hosts';
import { hasDevice, isActive, SUBPROCESS_MS, startOn, stopOn } from '../rpc/server';
import { noticeUnfencedStop } from './unfenced-stop';

/** How often pcs looks whether nodes have started, in ms. */
const POLL_INTERVAL_MS = 1000;
/** `--wait` without a number, in s. */
const LONGEST_WAIT_S = 15 * 60;
const SLOW_START = "pcs's error for a start that outlasts --request-timeout";

/** The nodes that words and `--all` name; null: this machine alone. */
function targets(pcs: Pcs, args: string[]): string[] | null {
  if (pcs.options.has('--all')) {
    if (args.length > 0) throw new PcsError('Cannot specify both --all and a list of nodes.');
    return localConf(pcs).nodes.map((node) => node.name);
  }
  return args.length > 0 ? args : null;
}

/** Result lines of hosts, the failed ones told apart. */
interface Outcome {
  readonly host: string;
  readonly failure: string | null;
}

/** Ends a command some of whose hosts failed: the lines come again behind the summary. */
function failedNodes(summary: string, outcomes: readonly Outcome[]): PcsError {
  const lines = outcomes.flatMap((outcome) => (outcome.failure === null ? [] : [outcome.failure]));
  return new PcsError([summary, ...lines].join('\n'));
}

/** `pcs cluster start`. */
export async function start(pcs: Pcs, args: string[]): Promise<void> {
  const nodes = targets(pcs, args);
  const wait = waitSeconds(pcs);
  if (nodes === null) await startHere(pcs);
  else await startNodes(pcs, nodes);
  if (wait === undefined) return;
  pcs.note('Waiting for node(s) to start...');
  if (nodes === null) {
    await waitHere(pcs, wait);
    return;
  }
  await waitForStart(pcs, readKnownHosts(pcs), nodes, wait, (host) => pcs.note(`${host}: Started`));
}

function waitSeconds(pcs: Pcs): number | undefined {
  const value = pcs.options.given.get('--wait');
  if (value === undefined) return undefined;
  if (value === true) return 0;
  const seconds = parseTimeout(value);
  if (seconds === undefined) throw new PcsError(`${value} is not a valid number of seconds to wait`);
  return seconds;
}

async function startHere(pcs: Pcs): Promise<void> {
  if (!exists(pcs.process.machine, pcs.installation.corosyncConf)) {
    throw new PcsError('cluster is not currently configured on this node');
  }
  pcs.note('Starting Cluster...');
  await pcs.flush();
  const units = ['corosync', ...(hasDevice(pcs.process.machine) ? ['corosync-qdevice'] : []), 'pacemaker'];
  for (const unit of units) {
    const result = await pcs.process.capture(['systemctl', 'start', unit]);
    if (result.status !== 0) throw new PcsError(`Unable to start ${unit}: ${result.stderr.trimEnd()}`);
  }
}

async function startNodes(pcs: Pcs, nodes: readonly string[]): Promise<void> {
  const known = readKnownHosts(pcs);
  const { process } = pcs;
  const deadline = process.world.now + requestTimeout(pcs);
  const answers = await askHosts(pcs, known, nodes, async (remote) => {
    const failure = await startOn(remote);
    // The real pcs has reported an error by then, while the node goes on starting.
    if (remote.process.world.now > deadline)
      remote.process.transact((world) => noticeNotSimulated(world, process.machineName, SLOW_START));
    return failure;
  });

  const outcomes = answers.map(({ host, contact, value }): Outcome => {
    if (contact.kind !== 'connected') return { host, failure: oldComplaint(host, contact) };
    return { host, failure: value ?? null };
  });
  for (const { host, failure } of outcomes) pcs.note(`${host}: ${failure ?? 'Starting Cluster...'}`);
  if (outcomes.every((outcome) => outcome.failure === null)) return;
  throw failedNodes('unable to start all nodes', withHosts(outcomes));
}

/** The failures with their hosts in front. */
function withHosts(outcomes: readonly Outcome[]): Outcome[] {
  return outcomes.map(({ host, failure }) => ({ host, failure: failure === null ? null : `${host}: ${failure}` }));
}

/** Whether the pacemaker of a machine sees itself as a full member. */
export function hasStarted(world: World, machineName: string): boolean {
  const machine = world.machines[machineName];
  if (!machine || !isActive(machine, 'pacemaker.service')) return false;
  try {
    const cib = readCib(world, machineName, { kind: 'live' }, { ...ROOT, client: 'crm_mon' });
    const states = childNamed(cib, 'status')?.children ?? [];
    const own = states.find((state) => state.attributes.id === String(machine.corosync?.nodeId ?? ''));
    return hasJoined(own) && isMember(own);
  } catch (failure) {
    if (failure instanceof CibError) return false;
    throw failure;
  }
}

/** Waits until all hosts have started. `tell` is called for each that has. */
export async function waitForStart(
  pcs: Pcs,
  known: KnownHosts,
  hosts: readonly string[],
  seconds: number,
  tell: (host: string) => void,
): Promise<void> {
  const { process } = pcs;
  const end = process.world.now + (seconds === 0 ? LONGEST_WAIT_S : seconds) * 1000;
  let waiting = [...hosts];
  for (;;) {
    const answers = await askHosts(pcs, known, waiting, async (remote) =>
      hasStarted(remote.process.world, remote.machineName),
    );
    for (const { host, value } of answers) if (value) tell(host);
    waiting = answers.filter((answer) => !answer.value).map((answer) => answer.host);
    if (waiting.length === 0) return;
    if (process.world.now + POLL_INTERVAL_MS > end) throw new PcsError('unable to verify all nodes have started');
    await pcs.sleep(POLL_INTERVAL_MS);
  }
}

async function waitHere(pcs: Pcs, seconds: number): Promise<void> {
  const { process } = pcs;
  const end = process.world.now + (seconds === 0 ? LONGEST_WAIT_S : seconds) * 1000;
  while (!hasStarted(process.world, process.machineName)) {
    if (process.world.now + POLL_INTERVAL_MS > end) throw new PcsError('Waiting timeout');
    await pcs.sleep(POLL_INTERVAL_MS);
  }
  pcs.note('Started');
}

/** `pcs cluster stop`. */
export async function stop(pcs: Pcs, args: string[]): Promise<void> {
  const nodes = targets(pcs, args);
  if (nodes === null) {
    if (!pcs.options.force && losesQuorum(pcs.process.world, pcs.process.machineName, null)) {
      throw new PcsError('Stopping the node will cause a loss of the quorum, use --force to override');
    }
    noticeUnfencedStop(pcs);
    await stopHere(pcs);
    return;
  }
  if (args.length > 0) await checkQuorumLoss(pcs, nodes);
  noticeUnfencedStop(pcs);
  await stopNodes(pcs, nodes, 'all nodes');
}

async function stopHere(pcs: Pcs): Promise<void> {
  for (const unit of ['pacemaker', 'corosync']) {
    pcs.note(`Stopping Cluster (${unit})...`);
    await pcs.flush();
    const result = await pcs.process.capture(['systemctl', 'stop', unit]);
    const missing = entryOf(pcs.process.machine.packages, unit) === undefined;
    if (result.status !== 0 && !missing) throw new PcsError(`Unable to stop ${unit}: ${result.stderr.trimEnd()}`);
  }
}

/** Reads the configuration, as pcs does before it stops named nodes, and asks them for the votes. */
async function checkQuorumLoss(pcs: Pcs, nodes: readonly string[]): Promise<void> {
  const members = localConf(pcs).nodes.map((node) => node.name);
  const strangers = nodes.filter((name) => !members.includes(name)).sort();
  if (strangers.length > 0)
    throw new PcsError(`nodes '${strangers.join("', '")}' do not appear to exist in configuration`);
  if (pcs.options.force || members.every((name) => nodes.includes(name))) return;
  const answers = await askHosts(
    pcs,
    readKnownHosts(pcs),
    nodes,
    async ({ machine }) => machine.corosync && machine.name,
  );
  const witness = answers.find(({ value }) => value)?.value;
  const complaints = answers.flatMap(({ host, contact }) =>
    contact.kind === 'connected' ? [] : `${host}: ${oldComplaint(host, contact)}`,
  );
  if (!witness && complaints.length > 0) {
    const unknown = 'Unable to determine whether stopping the nodes will cause a loss of the quorum';
    throw new PcsError([`${unknown}, use --force to override`, ...complaints].join('\n'));
  }
  if (witness && losesQuorum(pcs.process.world, witness, nodes)) {
    throw new PcsError('Stopping the node(s) will cause a loss of the quorum, use --force to override');
  }
}

/** Whether a quorate partition would lose its quorum without these nodes (null: without this machine's node). */
export function losesQuorum(world: World, machineName: string, names: readonly string[] | null): boolean {
  const corosync = world.machines[machineName]?.corosync;
  if (!corosync?.quorum.quorate) return false;
  const leaving = corosync.settings.nodes.filter((node) =>
    names === null ? node.nodeId === corosync.nodeId : names.includes(node.name ?? ''),
  );
  // Who names every node means to stop the cluster.
  if (names !== null && leaving.length === corosync.settings.nodes.length) return false;
  const { quorum } = corosync;
  let votes = quorum.totalVotes;
  for (const node of leaving) if (quorum.members.includes(node.nodeId)) votes -= quorum.votes[node.nodeId] ?? 1;
  return votes < quorum.needed;
}

/** Stops pacemaker everywhere, then corosync: so no node has to recover what others still stop. */
export async function stopNodes(pcs: Pcs, nodes: readonly string[], what: string): Promise<void> {
  const known = readKnownHosts(pcs);
  const first = await stopUnits(pcs, known, nodes, ['pacemaker'], 'pacemaker');
  const failed = first.filter((outcome) => outcome.failure !== null);
  if (failed.length > 0) {
    pcs.note(`Error: ${failedNodes(`unable to stop ${what}`, withHosts(first)).message}`);
    for (const { host } of failed) pcs.note(`${host}: Not stopping cluster - node is unreachable`);
  }
  const rest = nodes.filter((name) => !failed.some((outcome) => outcome.host === name));
  const second = await stopUnits(pcs, known, rest, ['corosync-qdevice', 'corosync'], 'corosync');
  if (second.some((outcome) => outcome.failure !== null))
    throw failedNodes(`unable to stop ${what}`, withHosts(second));
  if (failed.length > 0) throw new PcsError(`unable to stop ${what}`);
}

async function stopUnits(
  pcs: Pcs,
  known: KnownHosts,
  nodes: readonly string[],
  units: readonly string[],
  label: string,
): Promise<Outcome[]> {
  const answers = await askHosts(pcs, known, nodes, (remote) => {
    const present = units.filter((unit) => unit !== 'corosync-qdevice' || isActive(remote.machine, `${unit}.service`));
    return stopOn(remote, present);
  });
  const outcomes = answers.map(({ host, contact, value }): Outcome => {
    if (contact.kind !== 'connected') return { host, failure: oldComplaint(host, contact) };
    return { host, failure: value ?? null };
  });
  for (const { host, failure } of outcomes) pcs.note(`${host}: ${failure ?? `Stopping Cluster (${label})...`}`);
  return outcomes;
}

const bootUnits = (machine: Pcs['process']['machine']) => [
  'corosync',
  'pacemaker',
  ...(hasDevice(machine) && machine.packages['corosync-qdevice'] ? ['corosync-qdevice'] : []),
];

/** `pcs cluster enable` and `disable`. */
export function enablement(verb: 'enable' | 'disable') {
  const done = verb === 'enable' ? 'Cluster Enabled' : 'Cluster Disabled';
  return async (pcs: Pcs, args: string[]): Promise<void> => {
    const nodes = targets(pcs, args);
    if (nodes === null) {
      const result = await pcs.process.capture(['systemctl', verb, ...bootUnits(pcs.process.machine)]);
      if (result.status !== 0) throw new PcsError(`Unable to ${verb} corosync: ${result.stderr.trimEnd()}`);
      return;
    }
    const known = readKnownHosts(pcs);
    const answers = await askHosts(pcs, known, nodes, async (remote) => {
      await remote.process.sleep(SUBPROCESS_MS);
      const result = await remote.capture(['systemctl', verb, ...bootUnits(remote.machine)]);
      return result.status === 0 ? null : `Unable to ${verb} corosync: ${result.stderr.trimEnd()}`;
    });
    const outcomes = answers.map(({ host, contact, value }): Outcome => {
      if (contact.kind !== 'connected') return { host, failure: oldComplaint(host, contact) };
      return { host, failure: value ? `${host}: ${value}` : null };
    });
    // pcs shows each answer as it came, even a refusal of the token, and explains the failures at the end.
    for (const { host, contact, value } of answers) {
      if (contact.kind === 'connected') pcs.note(`${host}: ${value ?? done}`);
      if (contact.kind === 'unauthorized') pcs.note(`${host}: {"notauthorized":"true"}`);
    }
    if (outcomes.some(({ failure }) => failure !== null)) throw failedNodes(`unable to ${verb} all nodes`, outcomes);
  };
}

/** `pcs cluster kill`: kill -9 to all daemons of the cluster here. */
export async function kill(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 0) throw new PcsUsageError();
  await killDaemons(pcs);
}

const DAEMONS = [
  'pacemakerd',
  'pacemaker-attrd',
  'pacemaker-based',
  'pacemaker-controld',
  'pacemaker-execd',
  'pacemaker-fenced',
  'pacemaker-remoted',
  'pacemaker-schedulerd',
  'dlm_controld',
  'gfs_controld',
  'corosync-qdevice',
  'corosync',
];

export async function killDaemons(pcs: Pcs): Promise<void> {
  await pcs.flush();
  await pcs.process.capture(['killall', '-9', ...DAEMONS]);
}
