/** A goal's `keeps`: a directory, a machine or a resource is compared with the lab's start, whole. */
import { clustersOf } from '../../../analysis/facts/clusters';
import { findResources } from '../../../analysis/facts/primitives';
import { entryOf } from '../../../kernel/records';
import { peekInode } from '../../../machine/files';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import { clusterEffects } from '../../effects/cluster';
import { type Effect, resourceIn, topicOf } from '../../effects/fact';
import { machineEffects } from '../../effects/facts';
import type { Behaviour } from '../../format/model';
import { originOf, startOf } from '../../worlds/start-of';
import type { Failure } from '../failure';
import { lossText, lostFiles } from './files';

/** What a machine offers to others. Using it as a client changes none of these. */
const OFFERED = ['target', 'backstore', 'export', 'firewall', 'zone', 'filter', 'profile'];

const nothingToKeep = (subject: string): Translated => ({
  ko: `실습의 시작 상태에 보존할 대상이 없습니다: ${subject}`,
  en: `The lab's start has no ${subject} to keep.`,
});

/** Whether a key of a resource says where or when it may run. What others need of it is no constraint of its own. */
const isConstraint = (key: string): boolean =>
  /^(after|follows|order after|colocation with|ticket|prefers|avoids|banned from|score|rule) /.test(key);

function firstChange(effects: readonly Effect[]): Translated | undefined {
  const effect = effects.find(({ key, isAutomatic, isDetail }) => !isAutomatic && (!isDetail || isConstraint(key)));
  if (!effect) return undefined;

  const name = resourceIn(effect.subject) ?? effect.subject;
  return {
    ko: `${name}의 "${effect.key}" 항목이 시작할 때와 다릅니다.`,
    en: `${name} has changed since the start: "${effect.key}".`,
  };
}

function changeOfFiles(directory: string, start: World, world: World): Translated | undefined {
  if (!Object.values(start.machines).some((machine) => peekInode(machine, directory))) return nothingToKeep(directory);

  const [lost] = lostFiles(start, world, directory);
  return lost && lossText(lost);
}

function changeOfResource(selector: string, start: World, world: World): Translated | undefined {
  const subjects = findResources(start, selector)?.primitives.map(({ id }) => `resource ${id}`);
  if (!subjects) return nothingToKeep(selector);
  if (clustersOf(world).length === 0) return undefined;

  // Disabling a resource and enabling it again may leave this behind.
  const isEnabling = ({ key, now, was }: Effect) => key === 'meta target-role' && ![now, was.now].includes('Stopped');
  return firstChange(
    clusterEffects(start, world).filter((each) => subjects.includes(each.subject) && !isEnabling(each)),
  );
}

function changeOf(subject: string, start: World, world: World): Translated | undefined {
  if (subject.startsWith('/')) return changeOfFiles(subject.replace(/(.)\/+$/, '$1'), start, world);

  const machine = entryOf(world.machines, subject);
  if (!machine) return changeOfResource(resourceIn(subject) ?? subject, start, world);

  return firstChange(machineEffects(start, world, machine).filter(({ key }) => OFFERED.includes(topicOf(key))));
}

export async function keptFailure(
  { subject, lab }: NonNullable<Behaviour['keeps']>,
  world: World,
): Promise<Failure | null> {
  const start = await startOf(lab(), originOf(world));
  const reason = changeOf(subject, start, world);
  return reason ? { reason } : null;
}
