/** Everything in which a copy differs, or may differ, from its cluster. */

import { isAddressAgent } from '../../../agents/stand-ins/address';
import { fenceMethodOf } from '../../../agents/stand-ins/fence';
import { type CorosyncConfig, valuesUnder, valueUnder } from '../../../corosync/config';
import { entryOf } from '../../../kernel/records';
import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import type { Translated } from '../../../text/translated';
import type { Rehearsal, RehearsalNote } from '../../../world/rehearsal';
import { descendant } from '../../../xml/walk';
import { printable } from '../../problems';
import type { laterVersions } from '../../tool-set';
import { ASSUMPTIONS, FENCE_STAND_INS, OMISSIONS, STAND_INS } from '../messages';
import { measuredAttribute, playedAgents } from './behaviour';
import type { MachinePlan } from './machines';

type Plan = Omit<Rehearsal, 'notes'>;

interface Facts extends Pick<MachinePlan, 'readdressed' | 'unrouted'> {
  readonly cluster: Cluster;
  /** The real corosync.conf, if there is one. */
  readonly config: CorosyncConfig | null;
  readonly isRunning: boolean;
  /** Set if the votes had to be assumed, to explain the lack of quorum. */
  readonly expectedVotes: number | undefined;
  readonly newer: ReturnType<typeof laterVersions>;
  readonly bundles: readonly string[];
  readonly guests: readonly string[];
  /** The resources that had an operation under way. */
  readonly busy: readonly string[];
  readonly masked: readonly string[];
  /** Files. */
  readonly unused: readonly string[];
}

type Names = readonly (string | number)[];

const listed = (names: Names) => printable([...new Set(names)].join(', '));

export const notesOf = (plan: Plan, facts: Facts): RehearsalNote[] => [
  ...omissionsOf(facts),
  ...standInsOf(plan, facts.cluster),
  ...assumptionsOf(plan, facts),
];

function standInsOf(plan: Plan, cluster: Cluster): RehearsalNote[] {
  const behaviourOf = (primitives: readonly [Primitive, ...Primitive[]]): Translated => {
    const [first] = primitives;
    if (first.isFenceDevice) return FENCE_STAND_INS[fenceMethodOf(first.agent.type)];
    if (isAddressAgent(first.agent.type)) return STAND_INS.address;
    if (measuredAttribute(cluster, first) !== undefined) return STAND_INS.connectivity;
    return primitives.some(({ baseId }) => entryOf(plan.resources, baseId)?.scores)
      ? STAND_INS.promotable
      : STAND_INS.plain;
  };
  return playedAgents(cluster).map(([agent, primitives]) => ({
    kind: 'stand-in',
    topic: agent,
    resources: [...new Set(primitives.map(({ baseId }) => baseId))],
    text: behaviourOf(primitives),
  }));
}

/** The notes whose subjects aren't empty. */
function notesAbout<Topic extends string>(
  kind: RehearsalNote['kind'],
  texts: Readonly<Record<Topic, (subjects: string) => Translated>>,
  subjects: Readonly<Record<NoInfer<Topic>, Names | boolean>>,
): RehearsalNote[] {
  return (Object.keys(texts) as Topic[]).flatMap((topic) => {
    const names: Names | boolean = subjects[topic];
    if (names === false || (names !== true && names.length === 0)) return [];
    return { kind, topic, text: texts[topic](names === true ? '' : listed(names)) };
  });
}

function omissionsOf({ cluster, config, bundles, guests, unrouted, unused }: Facts): RehearsalNote[] {
  const alerts = descendant(cluster.cib, 'configuration', 'alerts')?.children ?? [];
  return notesAbout('omission', OMISSIONS, {
    files: unused,
    bundles,
    guests,
    addresses: unrouted,
    alerts: alerts.flatMap(({ attributes }) => attributes.id ?? []),
    tickets: [...cluster.tickets.keys()],
    heuristics: config !== null && valuesUnder(config, ['quorum', 'device', 'heuristics']).length > 0,
  });
}

function assumptionsOf(plan: Plan, facts: Facts): RehearsalNote[] {
  const { cluster, config, isRunning, expectedVotes, newer, busy, masked, readdressed } = facts;
  const transport = config && valueUnder(config, ['totem'], 'transport');
  const members = plan.machines.filter(({ kind }) => kind === 'member');
  const isPair = members.length === 2 && expectedVotes === undefined;
  const agents = playedAgents(cluster);
  const devices = agents.flatMap(([, primitives]) => primitives).filter(({ isFenceDevice }) => isFenceDevice);
  const hasHosts = (device: Primitive) =>
    ['pcmk_host_list', 'pcmk_host_map'].some((name) => cluster.parameters(device, null).has(name));
  return notesAbout('assumption', ASSUMPTIONS, {
    'no-status': !isRunning,
    corosync: config === null && !isPair,
    'two-node': config === null && isPair,
    votes: expectedVotes === undefined ? [] : [expectedVotes],
    transport: transport && /^udpu?$/.test(transport) ? [transport] : [],
    links: readdressed,
    'quorum-device': plan.machines.flatMap(({ kind, name }) => (kind === 'quorum-device' ? name : [])),
    watchdog: plan.watchdogSeconds === undefined ? [] : [plan.watchdogSeconds],
    database: plan.database ? [plan.database.id] : [],
    crm: plan.usesCrm === true,
    networks: true,
    boot: true,
    offline: members.flatMap(({ state, node }) => (state === 'online' ? [] : node)),
    'host-lists': devices.filter((device) => !hasHosts(device)).map(({ baseId }) => baseId),
    durations: agents.some(([, [{ isFenceDevice }]]) => !isFenceDevice),
    attributes: plan.machines.flatMap(({ attributes }) => Object.keys(attributes)),
    busy,
    masked,
    newer: [newer.newer ?? []].flat(),
    'newer-than-3.0': [newer['newer-than-3.0'] ?? []].flat(),
    time: [`${new Date(plan.time).toISOString().slice(0, 19).replace('T', ' ')} UTC`],
  });
}
