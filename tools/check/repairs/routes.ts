/** The ways in which a student goes on from a wrong attempt without starting over. */
import { explain, firstQuestion } from '../../../src/explain/explain';
import { Replay } from '../../../src/explain/work/replay';
import { workOfScript } from '../../../src/explain/work/script-work';
import { MISCONCEPTIONS_FILE } from '../../../src/lab/format/files';
import type { Lab, Script } from '../../../src/lab/format/model';
import { misconceptionsOf } from '../../../src/lab/misconceptions/read';
import { variedScript } from '../../../src/lab/prover/requirements/attempt';
import type { ScriptStep } from '../../../src/simulation/scripts/script';
import type { World } from '../../../src/world/world';

/** A card's hint is one step, so a student may need several. */
const CARDS_MAX = 12;

/** The scripts in `wrong/` and the attempts of the misconceptions, each once. */
export function wrongAttempts(lab: Lab): Script[] {
  const foreseen = misconceptionsOf(lab).flatMap(({ attempts, line }) =>
    attempts.map((attempt, at) => ({
      ...variedScript(attempt, lab, { file: MISCONCEPTIONS_FILE, line }),
      file: `${MISCONCEPTIONS_FILE}:${line}, ${at + 1}`,
    })),
  );

  const all = [...lab.nearMisses, ...foreseen];
  const texts = all.map(({ steps }) => steps.map(({ machine, command }) => `${machine}# ${command}`).join('\n'));
  return all.filter((_, at) => texts.indexOf(texts[at] as string) === at);
}

export const replayOf = (lab: Lab, start: World, steps: readonly ScriptStep[]): Promise<Replay> =>
  Replay.of(lab, workOfScript(start, steps));

/** The mistake, and then each card's hint for as long as one is offered. Null if the first card has none. */
export async function withCardRepairs(lab: Lab, start: World, mistake: Script): Promise<readonly ScriptStep[] | null> {
  let { steps } = mistake;

  for (let card = 0; card < CARDS_MAX; card++) {
    const work = await replayOf(lab, start, steps);
    const question = await firstQuestion(lab, await work.end());
    const repair = question && (await explain(work, question))?.repair;
    if (!repair?.length) break;

    const line = (steps.at(-1)?.line ?? 0) + 1;
    steps = [
      ...steps,
      ...repair.map(({ machine, text }, at) => ({ machine, user: 'root', command: text, line: line + at })),
    ];
  }
  return steps === mistake.steps ? null : steps;
}
