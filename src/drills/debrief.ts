import { type ReviewFinding, reviewCluster } from '../analysis/review';
import type { Lab } from '../lab/format/model';
import { grade, unmetRequiredGoals } from '../lab/grading/goals';
import { newFindings } from '../lab/grading/no-worse';
import { settle } from '../lab/grading/settle';
import { play } from '../lab/prover/play';
import { setupStagesOf } from '../lab/worlds/lab-world';
import { PatternLimitError } from '../text/regex/limit';
import type { Translated } from '../text/translated';
import type { World } from '../world/world';
import type { AnswerKey } from './answer-key';
import { clueLines } from './clues';
import { type Difference, differencesOf } from './differences';
import { logsByCause } from './logs';
import { type RepairStep, repairOf } from './repair';
import { type Risk, risksOf } from './risks';

type KeyCause = AnswerKey['causes'][number];

/** What a student reads after a drill. */
export interface Debrief {
  readonly causes: readonly (Pick<KeyCause, 'id' | 'topic' | 'title' | 'explanation' | 'reasoning'> & {
    readonly isLatent: boolean;
    /** The lines that this cause alone produced. Null if that is not known. */
    readonly log: readonly string[] | null;
    /** The commands that show the cause, with what each printed when the drill began. */
    readonly way: readonly {
      readonly machine: string;
      readonly command: string;
      readonly lines: readonly string[];
      /** The clue is something that the output doesn't have. */
      readonly isAbsence: boolean;
    }[];
  })[];
  /** `unmet` is the reason of a goal that the steps miss in a copy of the start. */
  readonly repair: { readonly steps: readonly RepairStep[]; readonly unmet: Translated | null };
  /** `own` is null if the student's changes can't be told from those of an update. */
  readonly changes: { readonly own: readonly Difference[] | null; readonly model: readonly Difference[] };
  /** How many rules the configuration review applied, and what it finds now and didn't at the start. */
  readonly safeguards: { readonly rules: number; readonly weakened: readonly ReviewFinding[] };
  readonly typed: number;
  readonly risks: readonly Risk[];
}

const LOG_LINES_MAX = 8;
const CLUE_LINES_MAX = 6;

/**
 * `start` is the world in which this student's run began, so the lines are those that they could have seen. `comparable` is
 * what their input makes of that very world, which `present` isn't if it came from another release. `dialogues` has the lines that
 * opened crm's prompt together with what was typed there, by their entries in the history.
 */
export async function debriefOf(
  lab: Lab,
  key: AnswerKey,
  start: World,
  present: World,
  comparable: World | null = present,
  dialogues: ReadonlyMap<number, string> = new Map(),
): Promise<Debrief> {
  const logs = await logsByCause(lab, key, start);
  const causes: Debrief['causes'][number][] = [];
  for (const [at, { clues, log, actions: _actions, cure: _cure, ...cause }] of key.causes.entries()) {
    const way = [];
    for (const clue of clues) {
      const { machine, command, lacks } = clue;
      const lines = (await clueLines(clue, start))?.slice(0, CLUE_LINES_MAX) ?? [new PatternLimitError().message];
      way.push({ machine, command, lines, isAbsence: lacks !== undefined });
    }
    const logged = logs && (logs[at]?.slice(0, LOG_LINES_MAX) ?? [new PatternLimitError().message]);
    causes.push({ ...cause, isLatent: log === undefined, log: logged, way });
  }
  const typed = present.history
    .filter(({ kind, time }) => kind === 'command.typed' && time >= start.now)
    .map(({ id, machine, facts }) => ({ machine: machine ?? '', command: dialogues.get(id) ?? String(facts.line) }));
  const steps = await repairOf(lab, key, start);
  const model = await settle(lab, (await play(lab, start, steps)).at(-1) as World);
  const [unmet] = unmetRequiredGoals(lab, await grade(lab, model));
  // The incident may keep a rule from seeing a weakness that was there before it.
  const earlier = logs ? await setupStagesOf(lab, start) : [start];
  return {
    causes,
    repair: { steps, unmet: unmet?.reason ?? null },
    changes: { own: comparable && differencesOf(start, comparable), model: differencesOf(start, model) },
    safeguards: {
      rules: reviewCluster(present).rules.length,
      weakened: await newFindings(present, earlier),
    },
    typed: typed.length,
    risks: risksOf(typed, steps),
  };
}
