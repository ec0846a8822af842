import { expect, test } from 'vitest';
import { type AnswerKey, readAnswerKey } from '../../../src/drills/answer-key';
import type { Cause } from '../../../src/drills/cause';
import { debriefOf } from '../../../src/drills/debrief';
import type { Drill } from '../../../src/drills/drill';
import { drillLab } from '../../../src/drills/drill-lab';
import { builtInCauses } from '../../../src/drills/library';
import { startOfDrill } from '../drill-start';

test("a debrief says that a log's pattern was too costly, and not that nothing was logged", async () => {
  const colocation = builtInCauses().find(({ id }) => id === 'anti-colocation') as Cause;
  const drill: Drill = { seed: 7, base: 'pair', causes: [colocation], hasIncident: true };
  const { lab, world } = await startOfDrill(drill);
  const key = readAnswerKey(drillLab(drill)) as AnswerKey;
  const log = String.raw`(.+)+(.+)+(.+)+\1\2\3(?!)`;

  const debrief = await debriefOf(
    lab,
    { ...key, causes: key.causes.map((cause) => ({ ...cause, log })) },
    world,
    world,
  );

  expect(debrief.causes[0]?.log).toEqual(["regular expression exceeded the simulator's backtracking limit"]);
}, 120_000);
