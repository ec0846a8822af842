/** The changes to a cluster and its machines that somebody has to have asked for. New resources are not among them. */
import { isSame } from '../../../analysis/facts/meaning';
import { entryOf } from '../../../kernel/records';
import type { World } from '../../../world/world';
import { clusterEffects } from '../../effects/cluster';
import { type Effect, nameIn, resourceIn, topicOf } from '../../effects/fact';
import { machineReadings } from '../../effects/facts';
import { byKey, differences } from '../../effects/readings';
import { metaOf, optionOf, parameterOf } from '../../expressions/settings';
import { RELATION } from '../state/resource';

const MACHINE_TOPICS = [
  'setting',
  'node',
  'selinux',
  'initiator',
  'hostname',
  'user',
  'service',
  'firewall',
  'target',
  'package',
  'hosts',
];

/** What is in effect now, or what the next boot will load. */
type When = 'now' | 'boot';

/** A machine may gain these, but not lose or change them. */
const KEPT = [
  /^node (attribute (?!master-|.*-data-status$)|utilization|fencing)/,
  /^(initiator name|hostname|user \S+|service \S+ enabled|firewall \d+\/\w+)$/,
  /^(target|package|hosts) /,
  // Setting hacluster's password again is a usual step, and gives another hash.
  /^user (?!hacluster password)\S+ (password|shell|uid)$/,
  /^service (pcsd|sshd|chronyd|crond|rsyslog|auditd) running$/,
];

/** These count even when they are new. */
const FIXED =
  /^(setting (corosync (?!totem.config_version)|(drbd|pacemaker|sshd) )|node standby|selinux (permissive|boolean) )/;

/** Whether a key of a resource says where or when it may run. What others need of it is no constraint of its own. */
export const isConstraint = (key: string): boolean =>
  /^(after|follows|order after|colocation with|ticket|prefers|avoids|banned from|score|rule) /.test(key);

/** Switching something on and off again often leaves its default written out. */
export function restatesDefault({ subject, key, now }: Effect, start: World): boolean {
  const resource = resourceIn(subject) ?? '';
  const name = nameIn(key);
  const defaults = {
    property: optionOf(start, name),
    meta: metaOf(start, resource, name),
    parameter: parameterOf(start, resource, name),
  };
  return isSame(start, entryOf(defaults, topicOf(key)) ?? '', String(now));
}

function clusterChanges(start: World, world: World): Effect[] {
  const effects = clusterEffects(start, world);
  const created = effects.filter(({ key, was }) => key === 'agent' && was.now === false).map(({ subject }) => subject);

  return effects.filter((effect) => {
    const { subject, key, now, was, isDetail, isAutomatic } = effect;
    // A group may gain members. One that it loses no longer follows the others.
    if (isAutomatic || created.includes(subject) || key.startsWith('members ')) return false;
    if (key === 'meta target-role') return /^stopped$/i.test(String(now));
    if (isConstraint(key) && now !== false) return !created.includes(`resource ${RELATION.exec(key)?.[2]}`);
    if (was.now !== false) return !isDetail || /^(after|follows) /.test(key);

    const isSetting = subject === 'cluster' ? /^(property|default) /.test(key) : !isDetail;
    return isSetting && !restatesDefault(effect, start);
  });
}

function machineChanges(start: World, world: World, name: string, when: When): Effect[] {
  const [before, after] = [start, world].map((moment) => {
    const machine = entryOf(moment.machines, name);
    if (machine?.power !== 'running') return undefined;

    const readings = MACHINE_TOPICS.flatMap((topic) => machineReadings(moment, machine, topic));
    return byKey(readings.map(({ key, now, boot = now }) => ({ key, now: when === 'boot' ? boot : now })));
  });
  if (!before || !after) return [];

  return differences(name, before, after).filter(({ key, was }) => {
    // A web server brings its settings when it is installed, and has them loaded only where the cluster runs it.
    if (key.startsWith('setting httpd ')) return when === 'boot' && before.has('package httpd');

    return FIXED.test(key) || (was.now !== false && KEPT.some((pattern) => pattern.test(key)));
  });
}

export const changedSettings = (start: World, world: World, when: When): Effect[] => [
  ...clusterChanges(start, world),
  ...Object.keys(start.machines).flatMap((name) => machineChanges(start, world, name, when)),
];
