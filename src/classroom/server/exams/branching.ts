import { ClassError } from '../../live/protocol';
import { type BranchOrigin, EXAM_LIMITS, type Opening } from '../../sittings/protocol';
import { type Branch, countedVersion, type Sitting } from '../../sittings/sitting';

/** Adds the branch of a page that has opened a sitting at the server. It outranks all others. Throws ClassError. */
export function withOpenedBranch(sitting: Sitting, opening: Opening, now: number): Sitting {
  const parentId = opening.parent ?? countedVersion(sitting).branch;
  const parent = sitting.branches.find(({ id }) => id === parentId);
  if (opening.parent && !parent) throw new ClassError('missing');

  const origin = { parent: parent?.id, inherited: parent?.length ?? 0 };
  return withBranch(sitting, sitting.branches.length, {
    id: opening.branch,
    browser: opening.browser,
    openedAt: now,
    ...origin,
  });
}

/**
 * Adds the branch of a page that was reloaded offline. It outranks its parent, but no computer that the student has moved to.
 * Throws ClassError.
 */
export function withResumedBranch(sitting: Sitting, id: string, origin: BranchOrigin, now: number): Sitting {
  const parentAt = sitting.branches.findIndex((each) => each.id === origin.parent && each.length >= origin.inherited);
  if (parentAt < 0) throw new ClassError('missing');

  const nextOpened = sitting.branches.findIndex(({ isResumed }, at) => at > parentAt && !isResumed);
  const position = nextOpened < 0 ? sitting.branches.length : nextOpened;
  return withBranch(sitting, position, { id, openedAt: now, isResumed: true, ...origin });
}

/** The same object if the finish is known already. */
export function withLateFinish(sitting: Sitting, id: string): Sitting {
  const branch = sitting.branches.find((each) => each.id === id);
  if (branch?.isFinishedLate || sitting.stopped?.by === 'student') return sitting;

  const branches = sitting.branches.map((each) => (each === branch ? { ...each, isFinishedLate: true } : each));
  return { ...sitting, branches };
}

function withBranch(
  sitting: Sitting,
  position: number,
  start: Omit<Branch, 'onTime' | 'length' | 'lastInputAt'>,
): Sitting {
  if (sitting.branches.length >= EXAM_LIMITS.branches) throw new ClassError('sitting-full');

  const branch = { ...start, onTime: start.inherited, length: start.inherited, lastInputAt: start.openedAt };
  return { ...sitting, branches: sitting.branches.toSpliced(position, 0, branch) };
}
