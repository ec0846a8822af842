/** Words an unasked change as the student made it. Effects are per primitive, even if a group or a default was changed. */
import { findResources } from '../../../analysis/facts/primitives';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import { type Effect, isOfCluster, resourceIn } from '../../effects/fact';

/** The group, if all its members have changed alike. */
function subjectOf({ subject, key, now }: Effect, changes: readonly Effect[], start: World): string {
  const primitivesOf = (id?: string) => (id ? (findResources(start, id)?.primitives ?? []) : []);
  const group = primitivesOf(resourceIn(subject))[0]?.parents.at(-1);
  const members = primitivesOf(group);
  const alike = changes.filter((each) => each.key === key && each.now === now).map((each) => resourceIn(each.subject));

  return members.length > 1 && members.every(({ id }) => alike.includes(id)) ? `group ${group}` : subject;
}

export function changeText(changes: readonly Effect[], start: World): Translated | undefined {
  const change = changes.find(({ key }) => key.startsWith('default ')) ?? changes[0];
  if (!change) return undefined;

  const { key, now } = change;
  const subject = subjectOf(change, changes, start);
  const value = isOfCluster(change.subject) && typeof now === 'string' ? `=${now}` : '';
  const name = key === 'agent' ? subject : `${subject}, ${key}${value}`;

  return now === false
    ? { ko: `유지해야 하는 설정이 없어졌습니다: ${name}.`, en: `This was to be kept, but is gone: ${name}.` }
    : { ko: `요청하지 않은 변경이 있습니다: ${name}.`, en: `This change wasn't asked for: ${name}.` };
}
