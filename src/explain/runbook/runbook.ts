import type { Pause } from '../../kernel/runtime';
import type { Caution } from '../../lab/effects/cautions';
import type { Change } from '../../lab/effects/lasting/change';
import type { Lab, Trial } from '../../lab/format/model';
import { stagedIn } from '../../lab/grading/disasters/stages';
import { grade } from '../../lab/grading/goals';
import { runTrial } from '../../lab/grading/trial';
import type { Language } from '../../text/translated';
import { cautionsByLine } from '../changes/cautions';
import { compareWithLab, restedEnd } from '../changes/other-changes';
import { type GuideStep, guideSteps } from '../work/guide-steps';
import { isAnswer, type Line, type Work } from '../work/line';
import { Replay } from '../work/replay';
import { changesOf, isReversed } from './dead-ends';
import { placesOf } from './placement';
import { Pruner } from './pruner';

export interface Entry {
  readonly line: Line;
  readonly status: number;
  /** A fault from the page, or a change that the lab's text marks as an experiment. */
  readonly isExperiment: boolean;
  /** The student's own line, which a later one reverses. It may be a needed step or a mistake. */
  readonly isReversed: boolean;
  /** Its lasting changes that neither the lab's text nor its solutions make. */
  readonly otherChanges: readonly Change[];
  readonly cautions: readonly Caution[];
}

export interface Section extends Pick<GuideStep, 'title' | 'cautions'> {
  readonly entries: readonly Entry[];
}

export interface Runbook {
  readonly sections: readonly Section[];
  /** The required goals that the lines don't meet, because the work for them was not typed, such as a form in the browser. */
  readonly unmetGoals: readonly string[];
  /** Played on the lab's start, with the student's answers, the lines pass the lab. */
  readonly passes: boolean;
  /** Of a staged lab that they don't pass yet: the disasters that they survive before the first that they don't. */
  readonly survived?: readonly Trial[];
}

function withPauseAsWait({ pause = 0, ...line }: Line): Line[] {
  const wait = { machine: 'wait', user: 'root', command: String(Math.ceil(pause / 1000)), source: line.source };
  return pause > 0 ? [wait, line] : [line];
}

/** Stops at the first trial that fails. */
async function triedOn(replay: Replay, pause?: Pause): Promise<Pick<Runbook, 'passes' | 'survived'>> {
  const staged = stagedIn(replay.lab.exam);
  const survived: Trial[] = [];

  for (const trial of replay.lab.exam.filter(({ weight }) => weight !== null)) {
    await pause?.();
    const { verdict, isUnneeded } = await runTrial(trial, await replay.end());
    if (verdict !== 'passed') return { passes: false, ...(survived.length > 0 && { survived }) };
    if (staged.includes(trial) && !isUnneeded) survived.push(trial);
  }

  return { passes: true };
}

async function sectionsOf(replay: Replay, steps: readonly GuideStep[], pause?: Pause): Promise<Section[]> {
  const end = await restedEnd(replay);
  // A staged lab leaves the design to the student, so its solutions are no measure of what is needed.
  const isOwnDesign = stagedIn(replay.lab.exam).length > 0;
  const others = isOwnDesign ? undefined : await compareWithLab(replay, replay.start, end, pause);
  const lineCautions = cautionsByLine(replay, end, 'result');
  const changes = changesOf(replay);
  const places = placesOf(replay.lines, steps);
  const sections = steps.map(({ title, cautions }) => ({ title, cautions, entries: [] as Entry[] }));

  for (const [at, played] of replay.played.entries()) {
    const { line, status, hasEffect } = played;
    if (isAnswer(line)) continue;

    const { step = 0, block, isTaught } = places[at] ?? {};
    const isExperiment = line.machine === 'fault' || (block?.isExperiment === true && (hasEffect || status !== 0));
    sections[step]?.entries.push({
      line,
      status,
      isExperiment,
      isReversed: !isTaught && !isExperiment && isReversed(line, changes),
      otherChanges: others?.get(played) ?? [],
      cautions: lineCautions.get(played) ?? [],
    });
  }

  return sections;
}

async function judged(replay: Replay, steps: readonly GuideStep[], pause?: Pause): Promise<Runbook> {
  const { lab } = replay;
  const verdicts = await grade(lab, await replay.end(), pause);
  const isMet = (id: string) => verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met');
  const unmetGoals = lab.goals.flatMap(({ id, level }) => (level === 'required' && !isMet(id) ? id : []));

  const tried = unmetGoals.length === 0 ? await triedOn(replay, pause) : { passes: false };
  return { sections: await sectionsOf(replay, steps, pause), unmetGoals, ...tried };
}

/** The student's work as a procedure, without what failed, only looked or was undone. Throws MistakeError if the lines do too much work. */
export async function runbookOf(lab: Lab, work: Work, language: Language, pause?: Pause): Promise<Runbook> {
  const steps = guideSteps(lab.text[language], work.start);
  const whole = await Replay.of(lab, { ...work, lines: work.lines.flatMap(withPauseAsWait) }, pause);

  const pruned = await new Pruner(whole, steps).run();
  const runbook = await judged(pruned, steps, pause);
  if (runbook.passes || pruned === whole) return runbook;

  // Pruning tries no trial, because they are slow. So it may have removed what one of them needs.
  const unpruned = await judged(whole, steps, pause);
  const survivesMore = (unpruned.survived?.length ?? 0) > (runbook.survived?.length ?? 0);
  return unpruned.passes || survivesMore ? unpruned : runbook;
}
