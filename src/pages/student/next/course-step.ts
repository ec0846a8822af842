/** How the built-in course goes on from where a learner is. */
import type { Entry } from '../../../course/schema';
import { lacksOnlyPrediction } from '../course/statistics';
import type { Item } from '../path/items';
import type { Learner } from './learner';
import type { Step } from './step';
import { subjectStep } from './subject-step';

/** The shop's disasters open one at a time, so one that was skipped earlier is still the one to work on. */
function shopStep(target: Item, { path }: Learner): Step {
  const disasters = path.filter(({ kind }) => kind === 'shop');
  const open = disasters.find(({ isTried }) => !isTried) ?? target;
  const ofSameUnit = disasters.filter(({ lessons }) => lessons === target.lessons);

  return {
    target: { ...target, title: open.title },
    reason: open === disasters[0] ? 'newShop' : 'ownShop',
    alsoSkips: ofSameUnit.map(({ key }) => key),
  };
}

/** Why an item follows in its ordinary place. */
export function stepTo(target: Item, learner: Learner): Step {
  const [lesson] = target.lessons;
  const subject = lesson?.title;

  if (target.kind === 'chapter') {
    if (lacksOnlyPrediction(target.entry, learner.record.progress)) return { target, reason: 'unpredicted' };

    if (target.isStarted || target.entry.id === learner.record.progress.chapter)
      return { target, reason: 'unanswered' };

    const following = learner.path[learner.path.indexOf(target) + 1];
    if (following && (following.kind === 'lab' || following.kind === 'task') && !learner.isBehind(following))
      return { target, reason: 'prepares', subject: following.title };

    return { target, reason: 'nextChapter' };
  }

  if (target.kind === 'shop') return shopStep(target, learner);
  if (target.isStarted) return { target, reason: 'unfinished' };
  if (target.kind === 'challenge') return { target, reason: 'fromMemory' };
  if ('choices' in target && target.unit) return { target, reason: 'endsUnit', subject: target.unit };
  if (!lesson) return { target, reason: 'firstLab' };

  const isUnread = learner.chapterOf(lesson.id)?.isTried === false && learner.hasRead(lesson);
  return { target, reason: isUnread ? 'checks' : 'applies', subject };
}

/** The index from which the path goes on: the latest chapter, or what follows the chapter of the latest lab. */
function positionOf({ path, visited, chapterOf, record }: Learner): number {
  const hasPlace = (item: Item) => item.kind === 'chapter' || item.lessons.length > 0;
  const latest =
    visited.findLast(hasPlace) ??
    chapterOf(record.progress.chapter) ??
    path.findLast((item) => item.kind === 'lab' && item.isDone && hasPlace(item));
  if (!latest) return 0;

  const at = path.indexOf(latest);
  return latest.kind === 'chapter' ? at : path.slice(0, at).findLastIndex(({ kind }) => kind === 'chapter') + 1;
}

/** The earliest item before `wanted` that it builds on and that the learner lacks. A completed lab stands in for its chapter. */
function missingBefore(wanted: Item, learner: Learner): Item | undefined {
  const { path, hasRead, chapterOf, isBehind } = learner;
  const earlier = path.slice(0, path.indexOf(wanted));
  if (wanted.kind === 'challenge')
    return earlier.find((item) => item.kind === 'lab' && item.lab === wanted.lab && !isBehind(item));

  const shownInLabs = path.flatMap((item) => (item.kind === 'lab' && item.isDone ? item.lessons : []));
  const isUnknown = (entry: Entry) => !hasRead(entry) && !shownInLabs.includes(entry);
  const unknownBefore = ({ lessons }: Item): Item[] =>
    lessons
      .filter(isUnknown)
      .flatMap(({ id }) => chapterOf(id) ?? [])
      .flatMap((chapter) => [chapter, ...unknownBefore(chapter)]);

  const unknown = unknownBefore(wanted);
  return earlier.find((item) => unknown.includes(item));
}

/** The first open item from the learner's position, or what that builds on. After the last one comes what they jumped over. */
export function courseStep(learner: Learner): Step | undefined {
  const { path, isBehind, isTaught } = learner;
  const onSubject = subjectStep(learner);
  if (onSubject) return onSubject;

  const mustWait = (item: Item) => ('choices' in item || item.kind === 'shop') && !isTaught(item);
  const next = [...path.slice(positionOf(learner)), ...path].find((item) => !isBehind(item) && !mustWait(item));
  if (!next) return undefined;

  const missing = next.isStarted ? undefined : missingBefore(next, learner);
  if (missing?.kind === 'chapter') return { target: missing, reason: 'prerequisite', subject: next.title };

  return stepTo(missing ?? next, learner);
}
