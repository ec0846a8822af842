/** A learner who chose a lab without reading up to it came for its subject, so the next lab on that subject follows. */
import { TOPICS } from '../../../course/contents';
import type { Entry } from '../../../course/schema';
import { SKILLS } from '../../../course/skills';
import { TRACK } from '../../../course/track';
import { entryOf } from '../../../kernel/records';
import { type Item, keyOf } from '../path/items';
import type { Learner } from './learner';
import type { Step } from './step';

const TRACK_KEYS = TRACK.flatMap(({ labs }) => labs).map((id) => keyOf('lab', id));

/** The track's labs need only those before them. */
function trackStep(chosen: Item, { path, isBehind }: Learner): Step | undefined {
  if (!TRACK_KEYS.includes(chosen.key)) return undefined;

  const target = TRACK_KEYS.flatMap((key) => path.filter((item) => item.key === key)).find((lab) => !isBehind(lab));
  return target && { target, reason: 'track' };
}

/** The nearest open lab of some chapters: the first after `chosen`, or else the last before it. */
function labNear(chosen: Item, { path, isBehind }: Learner, isRelated: (lesson: Entry) => boolean): Item | undefined {
  const isWanted = (item: Item) => item.kind === 'lab' && !isBehind(item) && item.lessons.some(isRelated);
  const at = path.indexOf(chosen);

  return path.slice(at).find(isWanted) ?? path.slice(0, at).findLast(isWanted);
}

function skillStep(chosen: Item, lesson: Entry, learner: Learner): Step | undefined {
  const skill = SKILLS.find(({ chapters }) => chapters.includes(lesson));
  const target = skill && labNear(chosen, learner, (other) => skill.chapters.includes(other));

  return target && { target, reason: 'sameSubject', subject: skill.title };
}

function topicStep(chosen: Item, { topic }: Entry, learner: Learner): Step | undefined {
  const target = labNear(chosen, learner, (other) => other.topic === topic);

  return target && { target, reason: 'sameSubject', subject: entryOf(TOPICS, topic) };
}

export function subjectStep(learner: Learner): Step | undefined {
  const chosen = learner.visited.at(-1);
  const lesson = chosen?.lessons[0];
  if (chosen?.kind !== 'lab' || !lesson || learner.isTaught(chosen)) return undefined;

  return trackStep(chosen, learner) ?? skillStep(chosen, lesson, learner) ?? topicStep(chosen, lesson, learner);
}
