import type { BaseId } from './bases';
import type { Cause, Clue, TicketSymptom } from './cause';
import type { Difficulty } from './topics';

/**
 * Everything that a drill's lab follows from.
 *
 * A drill is turned into an ordinary lab, so that it needs no grading or saving of its own. Use this type only to
 * choose or describe one.
 */
export interface Drill {
  readonly seed: number;
  readonly base: BaseId;
  /** In the order of their cures. All but the first are latent. */
  readonly causes: readonly [Cause, ...Cause[]];
  /** The first cause has had its incident. Otherwise it is latent too. */
  readonly hasIncident: boolean;
  /** Of a drill that was read from a code: the first edition that spelled the code so. */
  readonly codeEdition?: number;
  /** It has no approved changes, which a beginner hasn't learnt to read, and a short ticket. */
  readonly isPlain?: true;
}

export const incidentOf = ({ causes: [lead], hasIncident }: Drill): Cause['incident'] =>
  hasIncident ? lead.incident : undefined;

export const symptomOf = (drill: Drill): TicketSymptom | 'none' => incidentOf(drill)?.symptom ?? 'none';

/** Whether something is still visibly wrong when the drill begins. */
export const isAcute = (drill: Drill): boolean => ['down', 'degraded'].includes(symptomOf(drill));

/** The shortest way to a cause: from the symptom, if it has one, to the mistake. */
export const cluesOf = (drill: Drill, cause: Cause): Clue[] => [
  ...((cause === drill.causes[0] && incidentOf(drill)?.clues) || []),
  ...cause.clues,
];

/** Released links and sets may combine a cause with one whose cure needs what it breaks. Such a cause is cured before all others. */
const obstaclesOf = ({ causes }: Drill): Cause[] =>
  causes.filter((cause) =>
    causes.some((other) => other !== cause && other.needs?.some((each) => cause.breaks?.includes(each))),
  );

export const inCureOrder = (drill: Drill): Cause[] => [...new Set([...obstaclesOf(drill), ...drill.causes])];

export function difficultyOf({ causes, hasIncident }: Drill): Difficulty {
  const weight = causes.length + (hasIncident ? 0 : 1);
  return weight === 1 ? 'beginner' : weight === 2 ? 'intermediate' : 'advanced';
}

/** A drill that can't be made. */
export class DrillError extends Error {
  override readonly name = 'DrillError';
}
