/** The check `state`: what the running system holds, in a form that doesn't depend on how it was typed. */

import { type Command, nativeIn } from '../../../analysis/diagnosis/cause';
import { clustersOf, findNode } from '../../../analysis/facts/clusters';
import { isSame, isSameHost } from '../../../analysis/facts/meaning';
import { findResources } from '../../../analysis/facts/primitives';
import { weakMemoize } from '../../../kernel/memoize';
import { entryOf } from '../../../kernel/records';
import { findService, portMatches } from '../../../network/firewall';
import { parseBoolean } from '../../../pacemaker/scheduler/values/interval';
import { expandRanges } from '../../../simulation/scripts/script';
import { findDevice } from '../../../storage/devices';
import { inBoth, type Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import { factOf } from '../../effects/facts';
import { statementOf } from '../../effects/wording/statement';
import { metaOf, optionOf, parameterOf } from '../../expressions/settings';
import type { Behaviour } from '../../format/model';
import { selectorName } from '../../format/selector-name';
import { type Failure, NO_CLUSTER, noNode, noResource } from '../failure';
import { admitsSenders } from './admission';
import { isComparison, satisfies } from './amount';
import { keysInSections } from './any-section';
import { clusterEntries } from './cluster';
import type { Entries, Entry, Value } from './entries';
import { isFactKey } from './fact-keys';
import { clusterLook, machineLook } from './look';
import { MACHINE_TOPICS } from './machine';
import { RELATION, resourceEntries } from './resource';
import { plainSpelling } from './spelling';

export type { Entry };

/** A partition table or another extent size changes a size a little. */
export const SIZE_TOLERANCE = 0.04;
/** For these, `true` is a value. For other keys it means that something is there. */
const SETTING = /^(property|default|meta|parameter|op|alert|node attribute) /;
/** These are only connected to, so any name of the host will do. A node's name, in contrast, must be exact. */
const HOST = /^(parameter (ip|ipaddr|host_list|server)|setting corosync quorum\.device\.net\.host)( permanent)?$/;

export const selectorIn = (subject: string): string | undefined => /^resource (.+)/.exec(subject)?.[1];

function entriesOf(world: World, subject: string, topic: string, name: string): Entries {
  const selector = selectorIn(subject);
  if (selector !== undefined) {
    const found = findResources(world, selector);
    return found?.primitives[0] ? resourceEntries(world, found.cluster, found.primitives[0].id) : [];
  }
  if (subject === 'cluster')
    return clustersOf(world).flatMap(({ cib }, at) => (at === 0 ? [...clusterEntries(cib)] : []));
  const machine = entryOf(world.machines, subject);
  return (machine?.power === 'running' && entryOf(MACHINE_TOPICS, topic)?.(machine, name, world)) || [];
}

const statesIn = weakMemoize((_world: World) => new Map<string, ReadonlyMap<string, Value>>());

/** All keys of the cluster or a resource, or a machine's keys about one thing. */
export function stateOf(world: World, subject: string, topic = '', name = ''): ReadonlyMap<string, Value> {
  const id = entryOf(world.machines, subject) ? `${subject} ${topic} ${name}` : subject;
  const state = statesIn(world).get(id) ?? new Map(entriesOf(world, subject, topic, name));
  statesIn(world).set(id, state);
  return state;
}

/** The value in effect, which may be Pacemaker's default. */
export function valueIn(world: World, subject: string, key: string): Value {
  const [topic = '', name = ''] = key.split(' ');
  const selector = selectorIn(subject);
  if (subject === 'cluster' && topic === 'property') return optionOf(world, name) || false;
  if (entryOf(world.machines, subject) && isFactKey(key)) {
    const [named = key] = keysInSections(world, subject, key);
    const { now, boot = false } = factOf(world, subject, named.replace(/ permanent$/, ''));
    return key.endsWith(' permanent') ? boot : now;
  }

  const state = stateOf(world, subject, topic, name);
  if (selector === undefined) return state.get(key) ?? false;
  if (topic === 'meta') return state.get(key) ?? (metaOf(world, selector, name) || false);
  if (topic === 'parameter') return parameterOf(world, selector, name) || false;
  const [, relation, other = ''] = RELATION.exec(key) ?? [];
  return state.get(relation ? `${relation} ${findResources(world, other)?.primitives[0]?.id}` : key) ?? false;
}

export const mibOf = (size: string) => Number.parseFloat(size) * (size.endsWith('G') ? 1024 : 1);

/** A colocation that only advises pulls or parts its resources whichever of them it names first. */
function mirroredColocation(world: World, subject: string, key: string): Value {
  const other = /^colocation with (.+)/.exec(key)?.[1];
  return other !== undefined && valueIn(world, `resource ${other}`, `colocation with ${selectorIn(subject)}`);
}

const OPENING = /^firewall (\S+)( permanent)?$/;

function covers(range: string, port: string): boolean {
  const [, number, protocol] = /^(\d+)\/(\w+)$/.exec(port) ?? [];
  return protocol === 'tcp' || protocol === 'udp' ? portMatches(range, Number(number), protocol) : range === port;
}

/** A firewall may admit a service by its ports, and a port by a service. */
function isOpenByPorts(world: World, subject: string, key: string): boolean {
  const [, item, permanent] = OPENING.exec(key) ?? [];
  const firewall = entryOf(world.machines, subject)?.network.firewall;
  if (item === undefined || !firewall) return false;

  const portsOf = (name: string) => findService(firewall, name)?.ports ?? [name];
  const open = [...stateOf(world, subject, 'firewall').keys()].flatMap((each) => {
    const [, name, when] = OPENING.exec(each) ?? [];
    return name !== undefined && when === permanent ? portsOf(name) : [];
  });
  return portsOf(item).length > 0 && portsOf(item).every((port) => open.some((range) => covers(range, port)));
}

/** Whether a label, a UUID or a link leads to a device, on the nodes that know both names. */
function isSameDisk(world: World, one: string, other: string): boolean {
  const known = clustersOf(world)
    .flatMap(({ nodes }) => nodes)
    .map(({ machine }) => [one, other].map((name) => findDevice(machine, name)?.name))
    .filter((names) => names.every(Boolean));
  return known.length > 0 && known.every(([first, second]) => first === second);
}

export function isHeld(world: World, { subject, key, value }: Entry): boolean {
  if (value === true && admitsSenders(world, subject, key)) return true;

  const sections = keysInSections(world, subject, key).map((each) => isHeld(world, { subject, key: each, value }));
  if (sections.length > 0) return value === false ? sections.every(Boolean) : sections.some(Boolean);

  const found = valueIn(world, subject, key);
  if (isComparison(value)) return satisfies(found || mirroredColocation(world, subject, key), value);
  if (found === false) return value === false || (value === true && isOpenByPorts(world, subject, key));
  const [actual, wanted] = [String(found), String(value)];
  if (value === true && !SETTING.test(key)) return parseBoolean(actual) !== false;
  if (key === 'rule text') return actual === wanted;
  if (/^(volume|target) .* size( permanent)?$/.test(key))
    return Math.abs(mibOf(actual) / mibOf(wanted) - 1) <= SIZE_TOLERANCE;
  if (HOST.test(key) && isSameHost(world, actual, wanted)) return true;
  if (key === 'parameter device' && isSameDisk(world, actual, wanted)) return true;
  if (plainSpelling(key, actual) === plainSpelling(key, wanted)) return true;
  const isPacemakers = !entryOf(world.machines, subject) || /^(node|setting corosync) /.test(key);
  return isPacemakers ? isSame(world, actual, wanted) : actual === wanted;
}

/** The entries of a check, one for each machine of a range. */
export function entriesIn(check: NonNullable<Behaviour['state']>, world: World): Entry[] {
  const machines = new Set(Object.keys(world.machines));
  return Object.entries(check).flatMap(([machine, wanted]) => {
    const step = { machine, user: 'root', command: '', line: 1 };
    const subjects = selectorIn(machine) ? [step] : expandRanges([step], machines);
    return subjects.flatMap(({ machine: subject }) =>
      Object.entries(wanted).map(([key, value]) => ({
        subject,
        key,
        value: typeof value === 'number' ? String(value) : value,
      })),
    );
  });
}

function reasonFor(world: World, { subject, key, value }: Entry): Translated {
  // A student knows a resource by its id, not by a selector's agent, parameters or alternatives.
  const idOf = (selector: string) => {
    const found = findResources(world, selector)?.primitives[0];
    return found && (/[ |]/.test(selector) || found.type === selector) ? found.id : selectorName(selector);
  };
  const owner = idOf(selectorIn(subject) ?? subject);
  // A line may be a repair that students must find.
  const path = /^file (\S+) (line|digest) /.exec(key)?.[1];
  if (path)
    return {
      ko: `${owner}의 ${path} 파일 내용이 과제와 다릅니다.`,
      en: `${path} on ${owner} isn't as the task says.`,
    };
  const ownerIn = subject === 'cluster' ? { ko: '클러스터', en: 'the cluster' } : { ko: owner, en: owner };
  const found = valueIn(world, subject, key);
  const [named = key.replace(' */', ' ')] = keysInSections(world, subject, key);
  const ownKey = named.replace(RELATION, (_, relation, other) => `${relation} ${idOf(other)}`);
  const name = ownKey.replace(/^(parameter|meta|property) /, '');
  if (found === false && isComparison(value) && key.startsWith('colocation '))
    return {
      ko: `${owner}에 점수가 유한한 "${name}" 항목이 없습니다.`,
      en: `${owner} lacks "${name}" with a finite score.`,
    };
  // The constraint may name any of the resources that share a node.
  if (value === false && /^(prefers|avoids) /.test(key)) {
    const holder = { ko: `${owner} 또는 그와 함께 실행되는`, en: `${owner}, or a resource that runs with it,` };
    return inBoth((language) => `${statementOf(ownKey, found, holder[language])[language]}.`);
  }
  if (found === false || value === false) {
    const statement = statementOf(ownKey, found, owner);
    return { ko: `${ownerIn.ko}: ${statement.ko}.`, en: `${owner}: ${statement.en}.` };
  }
  return {
    ko: `${ownerIn.ko}의 "${name}" 값이 ${found}입니다. 필요한 값은 ${value}입니다.`,
    en: `"${name}" of ${ownerIn.en} is ${found}, not ${value}.`,
  };
}

function lookFor(world: World, { subject, key }: Entry): Command | undefined {
  const isMachine = entryOf(world.machines, subject) !== undefined;
  const machine = isMachine ? subject : clustersOf(world)[0]?.machine.name;
  const text = isMachine ? machineLook(key) : clusterLook(key);
  return machine && text ? nativeIn(world, { machine, text }) : undefined;
}

/** Why an entry can't be read. Otherwise switching something off would pass for removing a setting. */
export function unreadable(world: World, { subject, key, value }: Entry): Failure | null {
  const selector = selectorIn(subject);
  if (subject === 'cluster' || selector !== undefined) {
    if (clustersOf(world).length === 0) return NO_CLUSTER;
    const isDeletion = key === 'agent' && value === false;
    if (selector === undefined || isDeletion || findResources(world, selector)) return null;
    return noResource(selector);
  }

  const machine = entryOf(world.machines, subject);
  if (machine?.power !== 'running')
    return { reason: { ko: `${subject} 머신이 실행 중이 아닙니다.`, en: `${subject} is not running.` } };
  if (key.startsWith('node ') && !findNode(world, subject))
    return clustersOf(world).length === 0 ? NO_CLUSTER : noNode(subject);
  if (key.startsWith('firewall ') && !key.endsWith(' permanent') && !machine.network.firewall)
    return {
      reason: { ko: `${subject}에서 firewalld가 실행 중이 아닙니다.`, en: `firewalld is not running on ${subject}.` },
    };
  return null;
}

export function stateFailure(check: NonNullable<Behaviour['state']>, world: World): Failure | null {
  for (const entry of entriesIn(check, world)) {
    const failure = unreadable(world, entry);
    if (failure) return failure;
    if (!isHeld(world, entry)) return { reason: reasonFor(world, entry), look: lookFor(world, entry) };
  }
  return null;
}
