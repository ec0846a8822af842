/** Keeps an exercise's goals from being met with what a demonstration or an earlier step made. */
import { groupsAskedBy } from '../expressions/asked-groups';
import type { GoalFile } from '../format/schema';

const namesIn = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([name]) => name);

/** Adds the check `notReused`, for whatever volume groups, mount points, mirror and server the goal's own checks ask for. */
export function withOwnWork(goal: GoalFile): GoalFile {
  const { checks, guard, weight } = goal;
  if (!checks || guard || weight === 0) return goal;

  const text = JSON.stringify(checks);
  const groups = [...groupsAskedBy(text).map(({ group }) => group), ...namesIn(text, /(?<=\bvgname=)[\w.+-]+/g)];
  const directories = namesIn(text, /(?<=\bFilesystem [^"']*\bdirectory=)[\w./+-]+/g);
  const [addressOf] = checks.flatMap(({ reachable }) => reachable ?? []);
  const notReused = {
    ...(groups.length > 0 && { groups: [...new Set(groups)] }),
    ...(directories.length > 0 && { directories: [...new Set(directories)] }),
    ...(text.includes('.drbd.') && { mirror: true }),
    ...(addressOf !== undefined && { addressOf }),
  };

  return Object.keys(notReused).length > 0 ? { ...goal, checks: [...checks, { notReused }] } : goal;
}
