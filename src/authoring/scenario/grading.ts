/** Grades a world with a scenario's tests, as a student's is graded. */
import type { Lab } from '../../lab/format/model';
import { readLab } from '../../lab/format/read-lab';
import { grade, newlyReached } from '../../lab/grading/goals';
import { settle } from '../../lab/grading/settle';
import { failedTrial } from '../../lab/prover/play';
import { rememberStart } from '../../lab/worlds/starts';
import { MistakeError } from '../../text/mistake';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { filesOf } from './files';
import type { Scenario } from './model';

/** `start` is the broken cluster, which the lab then needn't build again. Throws LabError. */
export function labOf(scenario: Scenario, start: World): Lab {
  const lab = readLab(null, scenario.files ?? filesOf(scenario));
  rememberStart(lab, start);
  return lab;
}

/** The first goal or trial that the world fails; null if it passes the lab. A latched goal may be met `earlier`. */
export async function failureIn(lab: Lab, world: World, earlier: readonly World[] = []): Promise<Translated | null> {
  try {
    const reached: string[] = [];
    for (const moment of earlier) reached.push(...(await newlyReached(lab, moment)));

    const settled = await settle(lab, world);
    const unmet = (await grade(lab, settled)).find(({ goal, verdict }) => verdict !== 'met' && !reached.includes(goal));
    const goal = lab.goals.find(({ id }) => id === unmet?.goal);
    if (unmet && goal) return joined(goal.text, unmet.reason);

    const trial = await failedTrial(lab, settled);
    return trial ? { ko: `${trial.title.ko}: ${trial.detail.ko}`, en: `${trial.title.en}: ${trial.detail.en}` } : null;
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return error.mistake.message;
  }
}
