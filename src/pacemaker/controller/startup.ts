import { localMembership } from '../../corosync/membership';
import { configuredName } from '../../corosync/nodes';
import { cancelEvent, schedule } from '../../kernel/events';
import { setEntry } from '../../kernel/records';
import { profileOf } from '../../machine/distribution/profile';
import type { ServiceChild } from '../../machine/service';
import type { Machine } from '../../world/machine';
import type { PacemakerDaemon, PacemakerState } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { element } from '../../xml/new';
import { ensurePath, updateAt, withAttributes } from '../../xml/tree';
import { sendAlert } from '../alerts/send';
import { exchangeAttributes, setAttribute } from '../attributes/attributes';
import { hasRoomForCib } from '../cib/disk';
import { liveCib } from '../cib/live';
import { nodeStateOf, withNodeState } from '../cib/status';
import { editLiveCib, openCib, writeCib } from '../cib/write';
import { logLogfilePath, logMessage } from '../journal';
import { controllers, hasPacemaker, isDc, type PacemakerMachine, partition } from '../peers';
import { releaseOf } from '../release/profile';
import { noticeHost } from './host-support';
import { daemonSuspended } from './liveness';
import { timeOption } from './options';
import { presenceFacts } from './presence';
import { newController, recordEvent, setState } from './state';

declare module '../../kernel/events' {
  interface EventMap {
    'pacemaker.startup': { machine: string; step: 'cib' | 'controller' };
    /** No DC announced itself within dc-deadtime. */
    'pacemaker.dc-timeout': { machine: string };
    /** The DC sends a join offer to the controllers that have not joined. */
    'pacemaker.join': { machine: string };
  }
}

/**
 * The times in ms from pacemakerd's start until the CIB manager and the controller are ready, as recorded on an idle
 * node.
 */
const CIB_READY = 400;
const CONTROLLER_READY = 1450;
/** The startup time in ms of a respawned controller when the other daemons are already running. */
const CONTROLLER_AGAIN = 100;
/** The election trigger runs a second longer than dc-deadtime says. */
const TRIGGER_EXTRA = 1000;
const DC_DEADTIME = 20_000;
/** The delay in ms between a new peer's arrival and the DC's join offer. */
const INTEGRATION_DELAY = 150;
/** The extra time in ms that a restarted controller takes to connect to the fencer before it contacts the DC. */
const FENCER_DELAY = 850;

const ROOT_DAEMONS: readonly PacemakerDaemon[] = ['fenced', 'execd'];
const DAEMONS: readonly PacemakerDaemon[] = ['based', 'fenced', 'execd', 'attrd', 'schedulerd', 'controld'];

export function newDaemons(world: World, pid: number, nodeId: number, nodeName: string): PacemakerState {
  return {
    pid,
    daemons: { based: 0, fenced: 0, execd: 0, attrd: 0, schedulerd: 0, controld: 0 },
    phase: 'starting',
    startedAt: world.now,
    nodeId,
    nodeName,
    cib: null,
    controller: newController(),
    attributes: {},
    executor: { history: {}, recurring: {}, running: [], nextCall: 2 },
    fencing: [],
  };
}

/** Creates the node's Pacemaker state and starts the subdaemons when pacemakerd starts. */
export function startDaemons(world: World, machine: Machine, pid: number): void {
  const corosync = machine.corosync;
  // The node list has the name even before corosync has formed its first membership.
  const self = corosync?.settings.nodes.find((node) => node.nodeId === corosync.nodeId);
  machine.pacemaker = newDaemons(world, pid, corosync?.nodeId ?? 0, (self && configuredName(self)) ?? machine.hostname);
  if (!hasPacemaker(machine)) return;
  logLogfilePath(world, machine, 'pacemakerd');
  logMessage(world, machine, 'pacemakerd', 'notice', `Starting Pacemaker ${releaseOf(world).version}`);
  logMessage(world, machine, 'pacemakerd', 'notice', 'Pacemaker daemon successfully started and accepting connections');
  schedule(world, CIB_READY, 'pacemaker.startup', { machine: machine.name, step: 'cib' }, eventOf(machine, 'startup'));
}

/**
 * Restarts subdaemons under a running pacemakerd, beginning with the CIB manager if it is down, or else only the
 * controller.
 */
export function resumeStartup(world: World, machine: PacemakerMachine): void {
  const step = machine.pacemaker.cib === null ? 'cib' : 'controller';
  const delay = step === 'cib' ? CIB_READY : CONTROLLER_AGAIN;
  schedule(world, delay, 'pacemaker.startup', { machine: machine.name, step }, eventOf(machine, 'startup'));
}

/** Scheduling options with a key that identifies the machine's pending event of this kind. */
export function eventOf(machine: Machine, kind: string): { key: string; machine: string } {
  return { key: `pacemaker.${kind}:${machine.name}`, machine: machine.name };
}

/** The commands of pacemakerd's subdaemons. Those that do not need root run as hacluster. */
export function daemonCommands(machine: Machine): ServiceChild[] {
  const folder = profileOf(machine).pacemaker.daemonDirectory;
  return DAEMONS.map((daemon) => ({
    command: `${folder}/pacemaker-${daemon}`,
    user: ROOT_DAEMONS.includes(daemon) ? 'root' : 'hacluster',
  }));
}

/** Records the process ids that systemd assigned to the subdaemons. */
function findDaemons(machine: PacemakerMachine): void {
  for (const process of Object.values(machine.processes)) {
    const daemon = DAEMONS.find((each) => process.command.endsWith(`/pacemaker-${each}`));
    if (daemon && process.unit === 'pacemaker.service') machine.pacemaker.daemons[daemon] = process.pid;
  }
}

/** Discards the in-memory state of all Pacemaker daemons on the machine. */
export function forgetDaemons(machine: Machine): void {
  machine.pacemaker = null;
}

export function continueStartup(world: World, payload: { machine: string; step: 'cib' | 'controller' }): void {
  const machine = world.machines[payload.machine];
  if (!hasPacemaker(machine) || machine.pacemaker.phase === 'stopping') return;
  if (payload.step === 'cib') {
    startCibManager(world, machine);
    const rest = { machine: machine.name, step: 'controller' } as const;
    schedule(world, CONTROLLER_READY - CIB_READY, 'pacemaker.startup', rest, eventOf(machine, 'startup'));
  } else startController(world, machine);
}

function startCibManager(world: World, machine: PacemakerMachine): void {
  findDaemons(machine);
  noticeHost(world, machine);
  for (const daemon of DAEMONS) logLogfilePath(world, machine, daemon);
  logMessage(world, machine, 'based', 'notice', 'Starting Pacemaker CIB manager');
  const found = openCib(world, machine);
  if (found === 'missing') {
    const path = '/var/lib/pacemaker/cib/cib.xml';
    logMessage(world, machine, 'based', 'notice', `${path} not found: No such file or directory`);
    logMessage(world, machine, 'based', 'notice', `${path}.sig not found: No such file or directory`);
    logMessage(
      world,
      machine,
      'based',
      'warning',
      `Could not verify cluster configuration file ${path}: No such file or directory (2)`,
    );
  }
  if (found !== 'good') {
    logMessage(
      world,
      machine,
      'based',
      'warning',
      'Primary configuration corrupt or unusable, trying backups in /var/lib/pacemaker/cib',
    );
    logMessage(world, machine, 'based', 'warning', 'Continuing with an empty configuration.');
  }
  logMessage(world, machine, 'execd', 'notice', 'Starting Pacemaker local executor');
  logMessage(world, machine, 'execd', 'notice', 'OCF resource agent search path is /usr/lib/ocf/resource.d');
  logMessage(world, machine, 'fenced', 'notice', 'Starting Pacemaker fencer');
  logMessage(world, machine, 'attrd', 'notice', 'Starting Pacemaker node attribute manager');
  logMessage(world, machine, 'schedulerd', 'notice', 'Starting Pacemaker scheduler');
  logMessage(world, machine, 'controld', 'notice', 'Starting Pacemaker controller');
  logMessage(world, machine, 'based', 'notice', 'Connecting to corosync cluster infrastructure');
  logMessage(world, machine, 'based', 'notice', 'Pacemaker CIB manager successfully started and accepting connections');
  // It stores what it has read, which makes a difference only if that fails.
  if (!hasRoomForCib(machine)) writeCib(world, { machine: machine.name });
  for (const peer of partition(world, machine.name)) {
    if (peer.name !== machine.name) exchangeAttributes(peer, machine);
  }
}

function startController(world: World, machine: PacemakerMachine): void {
  const local = localMembership(world, machine.name);
  const { controller } = machine.pacemaker;
  logMessage(world, machine, 'controld', 'notice', 'Connecting to corosync cluster infrastructure');
  if (machine.corosync?.settings.quorum.provider === null) {
    logMessage(world, machine, 'controld', 'error', 'Corosync quorum is not configured');
    addNodes(world, machine, local?.nodelist ?? []);
    machine.pacemaker.phase = 'running';
    daemonSuspended(world, machine, machine.pacemaker.daemons.controld, true);
    return;
  }
  controller.quorate = local?.quorate === true;
  if (controller.quorate) controller.wasQuorate = true;
  if (!controller.quorate) logMessage(world, machine, 'controld', 'warning', 'No quorum');
  else logMessage(world, machine, 'controld', 'notice', 'Quorum acquired');
  for (const member of local?.members ?? []) {
    setEntry(controller.members, String(member.nodeId), member.name);
    logMessage(world, machine, 'controld', 'notice', `Node ${member.name} state is now member`);
    const facts = { node: member.name, nodeid: member.nodeId, desc: 'member' };
    if (member.name !== machine.pacemaker.nodeName) sendAlert(world, machine, 'node', facts);
  }
  setAttribute(world, machine.name, machine.pacemaker.nodeName, '#attrd-protocol', '4', { isPrivate: true });
  addNodes(world, machine, local?.nodelist ?? []);
  logMessage(
    world,
    machine,
    'controld',
    'notice',
    'Pacemaker controller successfully started and accepting connections',
  );
  machine.pacemaker.phase = 'running';
  setState(world, machine, 'S_PENDING');
  recordEvent(world, machine, 'pacemaker.started', { node: machine.pacemaker.nodeName });
  announceToPeers(world, machine);
}

/** Adds the nodes of corosync's node list that are missing from the CIB's `nodes` section, and renames the others. */
export function addNodes(
  world: World,
  machine: PacemakerMachine,
  nodes: readonly { nodeId: number; name: string }[],
): void {
  editLiveCib(world, machine.name, (cib) => {
    const { root, path } = ensurePath(cib, ['configuration', 'nodes']);
    return updateAt(root, path, (section) => {
      const missing = nodes.filter(
        (node) => !section.children.some((child) => child.attributes.id === String(node.nodeId)),
      );
      const renamed = section.children.map((child) => {
        const uname = nodes.find(({ nodeId }) => child.attributes.id === String(nodeId))?.name;
        return uname && uname !== child.attributes.uname ? withAttributes(child, { uname }) : child;
      });
      if (missing.length === 0 && renamed.every((child, at) => child === section.children[at])) return section;

      const made = missing.map((node) => element('node', { id: String(node.nodeId), uname: node.name }));
      return { ...section, children: [...renamed, ...made] };
    });
  });
}

/** Announces a newly started controller to its peers. It then waits for the DC's join offer or for an election. */
export function announceToPeers(world: World, machine: PacemakerMachine): void {
  const peers = controllers(world, machine.name);
  const names = peers.map((peer) => peer.pacemaker.nodeName);
  for (const peer of peers) peer.pacemaker.controller.peers = [...names];
  const dc = peers.find(isDc);
  if (dc && dc.name !== machine.name) {
    const again = machine.pacemaker.controller.respawned === true || hasRestarted(dc, machine);
    if (again) awaitRejoin(world, dc, machine);
    const delay = INTEGRATION_DELAY + (again ? FENCER_DELAY : 0);
    schedule(world, delay, 'pacemaker.join', { machine: dc.name }, eventOf(dc, 'join'));
    return;
  }
  waitForDc(world, machine);
}

/**
 * Whether a newly started controller is still marked as joined in the CIB, which means that its predecessor exited
 * unexpectedly.
 */
export function hasRestarted(dc: PacemakerMachine, { pacemaker }: PacemakerMachine): boolean {
  const cib = liveCib(dc);
  return cib !== null && nodeStateOf(cib, pacemaker.nodeName)?.attributes.join === 'member';
}

/**
 * Marks the node of a restarted controller as online, keeping its history, and holds further actions until it has
 * joined.
 */
function awaitRejoin(world: World, dc: PacemakerMachine, { pacemaker }: PacemakerMachine): void {
  editLiveCib(world, dc.name, (cib) =>
    withNodeState(
      cib,
      String(pacemaker.nodeId),
      pacemaker.nodeName,
      presenceFacts(world, undefined, { controller: true }),
    ),
  );
  cancelEvent(world, eventOf(dc, 'scheduler').key);
  const { controller } = dc.pacemaker;
  if (controller.transition) {
    controller.transition.halted = true;
    // The node may be fenced before it joins, and the skipped actions must be planned again even then.
    controller.abortReason ??= 'Peer Halt';
  } else setState(world, dc, 'S_INTEGRATION');
}

/** Starts the dc-deadtime timer, which triggers an election if no DC appears. */
export function waitForDc(world: World, machine: PacemakerMachine): void {
  const delay = timeOption(machine, 'dc-deadtime', DC_DEADTIME) + TRIGGER_EXTRA;
  schedule(world, delay, 'pacemaker.dc-timeout', { machine: machine.name }, eventOf(machine, 'dc-timeout'));
}
