/** corosync-qnetd: hears the connected nodes of each cluster and tells them who has the quorum device's votes. */
import { cancelEvent, isPending, schedule } from '../../kernel/events';
import { entryOf, setEntry } from '../../kernel/records';
import { logTo } from '../../machine/log';
import { checkEstablished, reach } from '../../network/reach';
import type { RingId } from '../../world/corosync';
import type { Machine } from '../../world/machine';
import type { HeuristicsResult, HeuristicsResults, QnetdClient, QnetdState } from '../../world/qdevice';
import type { World } from '../../world/world';
import { chooseNodes, isStable } from './decision';
import { hasQdevice, isStalled } from './machine';

declare module '../../kernel/events' {
  interface EventMap {
    /** qnetd heard nothing of a client for too long. */
    'qnetd.silent': { machine: string; client: string };
    /** With lms nodes are told to ask again later while their partitions form. */
    'qnetd.decide': { machine: string; cluster: string };
    /** qnetd's word reaches a node. */
    'qdevice.vote': { machine: string; ring: RingId; castVote: boolean };
    /** qnetd closed the connection. */
    'qdevice.closed': { machine: string };
  }
}

export const QNETD_UNIT = 'corosync-qnetd.service';

/** Times a heartbeat that a client may be silent. */
const SILENCE = 1.5;
/** Until an answer arrives. The vote goes to one partition only when the others have confirmed that they don't have it. */
const ANSWER_MS = { plain: 2, confirmed: 600 } as const;
/** Part of a heartbeat after which nodes ask again. */
const ASK_LATER = 1 / 4;

export type QnetdMachine = Machine & { qnetd: QnetdState };

export const hasQnetd = (machine: Machine | undefined): machine is QnetdMachine => machine?.qnetd !== undefined;

/** What a client says of itself when it connects, or why it is turned away. */
export type Newcomer = Omit<QnetdClient, 'heardAt' | 'vote' | 'waiting' | 'unchanged'>;
export type Refusal = 'duplicate-node' | 'algorithm-differs' | 'tie-breaker-differs';

export function admit(world: World, machine: QnetdMachine, newcomer: Newcomer): Refusal | null {
  const { clients } = machine.qnetd;
  const others = clients.filter(({ cluster }) => cluster === newcomer.cluster);
  if (others.some(({ nodeId }) => nodeId === newcomer.nodeId)) return 'duplicate-node';
  if (others.some(({ algorithm }) => algorithm !== newcomer.algorithm)) return 'algorithm-differs';
  if (others.some(({ tieBreaker }) => tieBreaker !== newcomer.tieBreaker)) return 'tie-breaker-differs';
  clients.push({ ...newcomer, heardAt: world.now, vote: null, waiting: true, unchanged: false });
  decide(world, machine, newcomer.cluster);
  return null;
}

function clientOf({ qnetd }: QnetdMachine, name: string): QnetdClient | undefined {
  return qnetd.clients.find((client) => client.machine === name);
}

/** A node says whom it sees now. */
export function hearMembers(
  world: World,
  machine: QnetdMachine,
  from: string,
  news: {
    ring: RingId;
    members: readonly number[];
    configured: readonly number[];
    heuristics: HeuristicsResult;
    results?: HeuristicsResults;
  },
): void {
  const client = clientOf(machine, from);
  if (!client) return;
  client.unchanged = client.vote !== null && client.algorithm === 'ffsplit';
  client.ring = { ...news.ring };
  client.members = [...news.members];
  client.configured = [...news.configured];
  client.heuristics = news.heuristics;
  if (news.results) client.results = news.results;
  client.waiting = true;
  client.heardAt = world.now;
  decide(world, machine, client.cluster);
}

/** A client's connection is closed or given up. */
export function dismiss(world: World, machine: QnetdMachine, name: string): void {
  const client = clientOf(machine, name);
  if (!client) return;
  machine.qnetd.clients = machine.qnetd.clients.filter((each) => each.machine !== name);
  cancelEvent(world, silenceKey(machine.name, name));
  if (machine.qnetd.clients.some(({ cluster }) => cluster === client.cluster)) decide(world, machine, client.cluster);
  else delete machine.qnetd.active[client.cluster];
}

const silenceKey = (machine: string, client: string) => `qnetd.silent/${machine}/${client}`;

/** Looks which clients can still be heard. */
export function checkClients(world: World, machine: QnetdMachine): void {
  for (const { machine: name, pid, address, heartbeat, since, heardAt } of machine.qnetd.clients) {
    const way = reach(world, machine.name, address);
    const passes =
      checkEstablished(world, name, way.kind === 'connected' ? way.source : address, machine.qnetd.port).kind ===
      'connected';
    const node = entryOf(world.machines, name);
    const isSending =
      hasQdevice(node) && node.qdevice.pid === pid && node.qdevice.link.state === 'connected' && !isStalled(node);
    const isHeard = isSending && passes && way.kind === 'connected' && way.machine === name;
    const key = silenceKey(machine.name, name);
    if (isHeard) cancelEvent(world, key);
    else if (!isPending(world, key)) {
      const beat = since + Math.floor((world.now - since) / heartbeat) * heartbeat;
      const left = Math.max(0, Math.round(Math.max(beat, heardAt) + SILENCE * heartbeat - world.now));
      schedule(world, left, 'qnetd.silent', { machine: machine.name, client: name }, { key, machine: machine.name });
    }
  }
}

export function clientIsSilent(world: World, machine: QnetdMachine, name: string): void {
  const client = clientOf(machine, name);
  if (!client) return;
  const patience = SILENCE * client.heartbeat;
  const text = `Client ::ffff:${client.address}:${client.port} doesn't sent any message during ${patience}ms. Disconnecting`;
  logTo(world, machine, {
    identifier: 'corosync-qnetd',
    pid: machine.qnetd.pid,
    unit: QNETD_UNIT,
    priority: 4,
    message: text,
  });
  dismiss(world, machine, name);
}

/** Votes again in a cluster. With lms the nodes wait a while when their partitions aren't clear. */
function decide(world: World, machine: QnetdMachine, cluster: string): void {
  const voters = machine.qnetd.clients.filter((client) => client.cluster === cluster);
  const [first] = voters;
  if (!first) return;
  const patient = first.algorithm === 'lms' || first.algorithm === '2nodelms';
  if (patient && (isPending(world, decideKey(machine, cluster)) || !isStable(voters))) {
    askLater(world, machine, first);
    return;
  }
  settle(world, machine, cluster);
}

const decideKey = (machine: Machine, cluster: string) => `qnetd.decide/${machine.name}/${cluster}`;

function askLater(world: World, machine: QnetdMachine, { cluster, heartbeat }: QnetdClient): void {
  const key = decideKey(machine, cluster);
  if (isPending(world, key)) return;
  const payload = { machine: machine.name, cluster };
  schedule(world, Math.round(heartbeat * ASK_LATER), 'qnetd.decide', payload, { key, machine: machine.name });
}

/** Gives the votes to one partition as soon as all nodes' news fit together. */
export function settle(world: World, machine: QnetdMachine, cluster: string): void {
  const voters = machine.qnetd.clients.filter((client) => client.cluster === cluster);
  const [first] = voters;
  if (!first) return;
  if (first.algorithm !== 'test' && !isStable(voters)) {
    if (first.algorithm !== 'ffsplit') askLater(world, machine, first);
    return;
  }
  const chosen = chooseNodes(first, voters, entryOf(machine.qnetd.active, cluster) ?? []);
  if (chosen.length > 0) setEntry(machine.qnetd.active, cluster, [...chosen]);
  const isTaken = first.algorithm === 'ffsplit' && voters.some(({ nodeId }) => !chosen.includes(nodeId));
  for (const client of voters) {
    const castVote = chosen.includes(client.nodeId);
    if (client.vote === castVote && !client.waiting) continue;
    client.vote = castVote;
    client.waiting = false;
    const payload = { machine: client.machine, ring: { ...client.ring }, castVote };
    schedule(world, castVote && isTaken ? ANSWER_MS.confirmed : ANSWER_MS.plain, 'qdevice.vote', payload, {
      key: `qdevice.vote/${client.machine}`,
      machine: client.machine,
    });
  }
}

/** The daemon ends: all its connections are closed. */
export function closeAll(world: World, machine: QnetdMachine): void {
  for (const { machine: client } of machine.qnetd.clients)
    schedule(world, 1, 'qdevice.closed', { machine: client }, { machine: client });
}
