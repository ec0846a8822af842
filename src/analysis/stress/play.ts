/** Plays one scenario in a fork, and says what went wrong. It explains nothing. */

import { MistakeError } from '../../text/mistake';
import { isBrokenCopy } from '../rehearsal-notes';
import type { Baseline } from './baseline';
import { unprotectedDependencies } from './dependencies';
import { fenceRace } from './fence-race';
import type { SinglePoint, StressSymptom } from './finding';
import { Fork, type MomentListener } from './fork';
import { perform } from './inject';
import { REVIEW } from './review-row';
import type { Scenario } from './scenarios';
import { excuse } from './single-points';
import type { Skip } from './skip';
import { baselineSymptoms, symptomsOf } from './symptoms';

export interface Play {
  readonly fork: Fork;
  /** Why a fault could not happen. There are no symptoms then. */
  readonly skip?: Skip;
  readonly symptoms: readonly StressSymptom[];
  readonly singlePoints: readonly SinglePoint[];
}

export async function playScenario(
  baseline: Baseline,
  { id, faults }: Scenario,
  onMoment?: MomentListener,
): Promise<Play> {
  const fork = new Fork(baseline, onMoment);
  const { observer } = fork;
  const only = (symptoms: StressSymptom[]) => ({ fork, symptoms, singlePoints: [] });
  if (faults.length === 0) return only(id === REVIEW || isBrokenCopy(baseline.world) ? [] : baselineSymptoms(observer));
  if (faults[0]?.kind === 'dependency')
    return only(unprotectedDependencies(baseline).map((each) => ({ kind: 'unprotected-dependency', ...each })));
  try {
    for (const fault of faults) {
      fork.write();
      const skip = await perform(fork, fault);
      if (skip !== null) return { ...only([]), skip };
    }
    const { symptoms, singlePoints } = await excuse(symptomsOf(fork, faults), fork, faults);
    return { fork, symptoms: [...symptoms, ...(await fenceRace(observer, faults[0]))], singlePoints };
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return only([{ kind: 'unfinished' }]);
  }
}
