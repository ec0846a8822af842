/** The placement steps of a group, which passes its colocations on to its members. */

import type { Group } from '../../model/resource';
import { INFINITY } from '../../model/score';
import type { Board } from '../board';
import { reportScores, type Step } from './step';

/**
 * Gives the members after an active unmanaged member the group's mandatory colocations directly. The unmanaged member
 * cannot move, so it breaks the chain of implicit colocations.
 */
function bridgeUnmanaged({ links }: Board, group: Group): void {
  const gap = group.children.findIndex(({ unmanaged, status }) => unmanaged && status.activeOn.length > 0);
  if (gap < 0) return;
  const mandatory = links.primaries.of(group).filter(({ score }) => score >= INFINITY);
  for (const member of group.children.slice(gap + 1)) for (const link of mandatory) links.primaries.add(member, link);
}

function handOverLinks({ links }: Board, group: Group): void {
  const [first, last] = [group.children[0], group.children.at(-1)];
  if (!first || !last) return;
  links.primaries.move(group, first);
  links.dependents.move(group, last);
}

export const GROUP_STEPS: readonly Step<Group>[] = [
  reportScores,
  bridgeUnmanaged,
  handOverLinks,
  (_, group) => group.children,
];
