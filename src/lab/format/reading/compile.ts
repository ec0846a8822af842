import { type Mistake, MistakeError } from '../../../text/mistake';
import { compilePattern, type Pattern } from '../../expressions/pattern';
import { compileFormula, conditionOf, type Formula, type Predicate } from '../../expressions/predicate';
import { answerPredicate } from '../../grading/question';
import { mayBeRepeated } from '../../grading/samples/repeatable';
import { isDisasterKind } from '../disaster-kinds';
import { FIELDS, unknown } from '../mistakes';
import type { Check, Goal, HintLadder, Lab, Repair, Trial } from '../model';
import type { Problem } from '../problem';
import type { PromiseFile } from '../promise-schema';
import { promiseTitle } from '../promise-title';
import { isPromisedFault } from '../promised-faults';
import type { BehaviourFile, CheckFile, GoalFile, LabFile, TrialFile } from '../schema';
import { STRESS_KINDS } from '../stress-kinds';
import { probesOfLine } from './command-line';
import { disasterMistakes } from './disasters';
import { withGuard } from './guards';
import { pointsMistakes } from './points';
import { promiseMistakes } from './promises';
import { repeated } from './repeat';
import type { Path, Source } from './source';

/** Not taken from the schema, which a built-in lab doesn't load. */
const BEHAVIOURS = Object.keys({
  fenceable: true,
  running: true,
  works: true,
  stillWorks: true,
  notReused: true,
  mayRun: true,
  takesOver: true,
  servedAt: true,
  reachable: true,
  exports: true,
  admits: true,
  startsBefore: true,
  state: true,
  reviewed: true,
  unharmed: true,
  survives: true,
  withstands: true,
  brokenBy: true,
} satisfies Record<keyof BehaviourFile, true>) as (keyof BehaviourFile)[];

const OBSERVATIONS = ['holds', 'probe', ...BEHAVIOURS] as const;

const DEFAULT_WITHIN_SECONDS = 120;

const WEAKNESS_TRIAL: Trial = {
  id: 'weaknesses',
  title: { ko: '새로 생긴 약점 검사', en: 'The search for new weaknesses' },
  weight: 0,
  actions: [],
  expect: [],
  always: null,
};

const SAMPLE_TRIAL: Trial = {
  ...WEAKNESS_TRIAL,
  id: 'samples',
  title: {
    ko: '다른 클라이언트와 노드에서도 목표를 충족합니다.',
    en: 'The goals also hold with other clients and nodes.',
  },
};

/** The goal only names the first service that suffers. */
function earlierServicesTrial(goals: readonly Goal[]): Trial[] {
  const [stillWorks] = goals.flatMap(({ checks }) => checks.flatMap(({ behaviour }) => behaviour?.stillWorks ?? []));
  const title = { ko: '기존 서비스가 계속 동작합니다.', en: 'The earlier services still work.' };
  return stillWorks ? [{ ...WEAKNESS_TRIAL, id: 'earlier-services', title, stillWorks }] : [];
}

/** Results name trials by their ids, so an author's own trial keeps its id. */
function withFreeId(trial: Trial, { exam = [], promises = [] }: LabFile): Trial {
  const taken = new Set([...exam, ...promises].map(({ id }) => id));
  let { id } = trial;
  while (taken.has(id)) id = `other-${id}`;
  return { ...trial, id };
}

/** Compiles the expressions and patterns of `lab.yaml`, and collects their errors. */
export class Compiler {
  readonly #expressions: Lab['expressions'][number][] = [];
  #machines = new Set<string>();
  #isGradedOnce = false;

  constructor(
    readonly source: Pick<Source, 'problem'>,
    readonly problems: Problem[],
    /** The lab that is being compiled, once it is complete. */
    readonly lab: () => Lab,
  ) {}

  compile(
    file: LabFile,
  ): Pick<Lab, 'goals' | 'repairs' | 'hints' | 'hasHints' | 'findsCauses' | 'exam' | 'symptoms' | 'expressions'> {
    this.#isGradedOnce = file.gradeAfterRestart ?? false;
    this.#machines = new Set([...file.machines, ...(file.topology?.machines.map(({ name }) => name) ?? [])]);
    for (const [path, mistake] of disasterMistakes(file)) this.#note(path, mistake);
    const ids = file.goals.map(({ id }) => id);
    const topics = file.topics?.map(({ id }) => id) ?? [];
    for (const [at, id] of topics.entries())
      if (topics.indexOf(id) < at) this.#note(['topics', at, 'id'], FIELDS.sameId(id));
    const isBehavioural = (check: CheckFile) => BEHAVIOURS.some((name) => check[name] !== undefined);
    // A closed port before anything listens on it has no diagnosis, and neither has a missing value.
    const hasDiagnosis = (check: CheckFile) => isBehavioural(check) && !check.admits && !check.exports && !check.state;
    // The diagnosis stands in for hints only if it covers every goal.
    const isDiagnosable =
      file.goals.some(({ checks }) => checks?.some(isBehavioural)) &&
      file.goals.every(({ guard, checks }) => guard || checks?.every(hasDiagnosis));
    const goals = file.goals.map(withGuard).map((goal, at) => {
      if (ids.indexOf(goal.id) < at) this.#note(['goals', at, 'id'], FIELDS.sameId(goal.id));
      if (goal.topic !== undefined && !topics.includes(goal.topic))
        this.#note(['goals', at, 'topic'], unknown('topic', goal.topic, topics));
      const isRequired = file.passMark === undefined || goal.guard;
      return this.#goal(goal, goal.level ?? (isRequired ? 'required' : 'extended'), ['goals', at]);
    });
    const exam = this.#exam(file, goals);
    return {
      hasHints:
        !file.locked?.includes('hints') &&
        !file.gradeAfterRestart &&
        (Boolean(file.hints?.length) || (!file.unaided && !file.locked?.includes('diagnosis') && isDiagnosable)),
      findsCauses:
        !file.unaided &&
        !file.gradeAfterRestart &&
        !file.locked?.some((lock) => lock === 'hints' || lock === 'diagnosis' || lock === 'causes'),
      goals,
      repairs: file.goals.flatMap((goal, at) => this.#repair(goal, ['goals', at, 'repair'])),
      hints: this.#hints(file, [...ids, ...exam.map(({ id }) => id)]),
      exam,
      symptoms: (file.symptoms ?? []).map((symptom, at) => ({
        ...symptom,
        pattern: this.#pattern(symptom.shows, ['symptoms', at, 'shows']),
      })),
      expressions: this.#expressions,
    };
  }

  #exam(file: LabFile, goals: readonly Goal[]): Trial[] {
    return [
      ...(file.exam ?? []).map((trial, at) => ({
        ...this.#trial(trial, ['exam', at]),
        ...(trial.noWorse && { noWorse: this.#noWorse(trial, file, ['exam', at, 'noWorse']) }),
      })),
      ...(file.promises ?? []).map((promise, at) => this.#promise(promise, at, file.staged ?? false)),
      ...[...earlierServicesTrial(goals), ...this.#weaknessTrial(file), ...this.#sampleTrial(file, goals)].map(
        (trial) => withFreeId(trial, file),
      ),
    ].map((trial) => ({
      ...trial,
      // The restart already waits for cached writes.
      flushesFirst: !this.#isGradedOnce,
      ...(trial.weight === 0 && file.trialPenalty && { penalty: file.trialPenalty }),
    }));
  }

  /** A hint for several ids becomes one for each. */
  #hints({ hints = [] }: LabFile, ids: readonly string[]): HintLadder[] {
    return hints.flatMap(({ goal: named, ...hint }, at) => {
      // Tolerating every weakness takes that trial away, and must not make the lab unreadable.
      const goals = [named].flat().filter((goal) => goal !== 'weaknesses' || ids.includes(goal));
      for (const goal of goals) if (!ids.includes(goal)) this.#note(['hints', at, 'goal'], unknown('goal', goal, ids));
      if (!hint.command === !hint.do) this.#note(['hints', at], FIELDS.oneOf(['command', 'do']));

      return repeated(hint).flatMap(({ when, ...rest }) => {
        const ladder = { ...rest, at, condition: when ?? null, when: this.#optional(when, ['hints', at, 'when']) };
        return goals.map((goal) => ({ ...ladder, goal }));
      });
    });
  }

  #goal(goal: GoalFile, level: Goal['level'], path: Path): Goal {
    const { checks = [], succeeds, settling = succeeds && '!idle' } = goal;
    if (checks.length === 0 && succeeds === undefined && !goal.keeps)
      this.#note(path, FIELDS.oneOf(['succeeds', 'checks']));
    const isQuestion = checks.some(({ answer }) => answer !== undefined);
    if (goal.choices && !isQuestion) this.#note([...path, 'choices'], FIELDS.noQuestion());
    if (goal.tries && !isQuestion) this.#note([...path, 'tries'], FIELDS.triesWithoutQuestion());
    if (goal.hidden && isQuestion) this.#note([...path, 'hidden'], FIELDS.hiddenQuestion());
    if (goal.guard && (goal.latched ?? isQuestion)) this.#note([...path, 'guard'], FIELDS.latchedGuard());
    for (const [place, mistake] of pointsMistakes(goal, this.#isGradedOnce)) this.#note([...path, ...place], mistake);
    return {
      id: goal.id,
      level,
      ...(goal.topic !== undefined && { topic: goal.topic }),
      text: goal.text,
      // A correct answer stays correct when the cluster changes later.
      latched: goal.latched ?? isQuestion,
      weight: goal.weight ?? (goal.guard ? 0 : 1),
      ...(goal.penalty && { penalty: goal.penalty }),
      ...(goal.minimumLoss && { minimumLoss: goal.minimumLoss }),
      guard: goal.guard ?? false,
      ...(goal.latent && { latent: true }),
      partial: goal.partial ?? false,
      hidden: goal.hidden ?? false,
      question: isQuestion
        ? { choices: goal.choices?.map(String) ?? [], ...(goal.tries && { tries: goal.tries }) }
        : null,
      settling: this.#optional(settling, [...path, 'settling']),
      checks: [
        ...this.#commands(succeeds, [...path, 'succeeds']),
        ...checks.flatMap((check, at) => this.#goalCheck(check, goal, [...path, 'checks', at])),
        ...this.#kept(goal.keeps, [...path, 'keeps']),
      ],
    };
  }

  #repair({ id: goal, repair }: GoalFile, path: Path): Repair[] {
    if (!repair) return [];
    if (repair === 'undo') return [{ goal, commands: null }];

    const commands = repair.map((step, at) => ({ ...step, when: this.#predicate(step.when, [...path, at, 'when']) }));
    return [{ goal, commands }];
  }

  #kept(subjects: GoalFile['keeps'], path: Path): Check[] {
    return (subjects ?? []).map((subject, at) => ({
      ...this.#check({}, [...path, at]),
      behaviour: { keeps: { subject, lab: this.lab } },
    }));
  }

  #goalCheck(check: CheckFile, goal: GoalFile, path: Path): Check[] {
    if (check.always !== undefined && !goal.guard && !this.#isGradedOnce)
      this.#note([...path, 'always'], FIELDS.alwaysWithoutGuard());
    for (const field of ['after', 'beforeRestart'] as const)
      if (check[field]) this.#hasOne(check, [field, 'always', 'answer'], path);
    const needsReason = (check.holds ?? check.always ?? check.probe ?? check.answer) !== undefined;
    if (this.#hasOne(check, [...OBSERVATIONS, 'always', 'answer'], path) && needsReason && !check.otherwise)
      this.#note(
        path,
        FIELDS.missing('otherwise', {
          ko: '무엇이 빠졌는지 알려 주는 글입니다.',
          en: 'What is missing when this check fails.',
        }),
      );

    const flushesFirst = !this.#isGradedOnce && Boolean(check.after ?? check.survives ?? check.withstands);
    return repeated(check).map(({ part, ...each }) => ({
      ...this.#check(each, path, goal.id),
      ...(part && { part }),
      ...(flushesFirst && { flushesFirst }),
    }));
  }

  #commands(lines: GoalFile['succeeds'], path: Path): Check[] {
    return [lines ?? []].flat().flatMap((line, at) => {
      const place = Array.isArray(lines) ? [...path, at] : path;
      const probes = probesOfLine(line, this.#machines);
      if (!probes) this.#note(place, FIELDS.noPrompt());
      return (probes ?? []).map((probe): Check => ({ ...this.#check({ probe }, place), isQuoted: true }));
    });
  }

  #promise(file: PromiseFile, at: number, isStaged: boolean): Trial {
    const path = ['promises', at];
    for (const mistake of promiseMistakes(file)) this.#note(path, mistake);
    const { id = `promise-${at + 1}`, title = promiseTitle(file), weight = 1 } = file;
    const { under = [], within = DEFAULT_WITHIN_SECONDS } = file;
    const trial = { id, title, weight, actions: [], expect: [], always: null };
    if (file.keepsOrders) {
      const { chapter } = file;
      const disaster = { path, under: under.filter(isDisasterKind), within, chapter, isStaged, lab: this.lab };
      return { ...trial, disaster };
    }

    const commands = this.#commands(file.succeeds, [...path, 'succeeds']);
    const promise = {
      ...file,
      path,
      under: under.filter(isPromisedFault),
      within,
      commands,
      lab: this.lab,
    };
    return { ...trial, promise };
  }

  #hasOne(check: CheckFile, ways: readonly (keyof CheckFile)[], path: Path): boolean {
    const given = ways.filter((way) => check[way] !== undefined);
    if (given.length !== 1) this.#note(path, FIELDS.oneOf(given.length > 1 ? given : ways));
    return given.length === 1;
  }

  #check(check: CheckFile, path: Path, goal = ''): Check {
    if (check.after || check.beforeRestart) {
      const { after: actions = [], beforeRestart: isBeforeRestart, ...inner } = check;
      const after = { actions, isBeforeRestart, check: this.#check(inner, path, goal) };
      return { path, expression: null, predicate: null, probe: null, behaviour: null, otherwise: null, after };
    }

    const { always, holds = always, probe, answer, servedAt, survives, brokenBy, otherwise = null } = check;
    const name = BEHAVIOURS.find((each) => check[each] !== undefined);
    const served = servedAt && {
      servedAt: {
        ...servedAt,
        pattern: this.#pattern(servedAt.shows, [...path, 'servedAt', 'shows']),
      },
    };
    const survived = survives && { survives: survives === 'all' ? STRESS_KINDS : survives };
    const puzzle = Array.isArray(brokenBy) ? { faults: brokenBy } : brokenBy;
    const broken = puzzle && { brokenBy: { ...puzzle, lab: this.lab } };
    const unharmed = check.unharmed && { unharmed: { ...check.unharmed, lab: this.lab } };
    const stillWorks = check.stillWorks && { stillWorks: { ...check.stillWorks, lab: this.lab } };
    const notReused = check.notReused && { notReused: { ...check.notReused, lab: this.lab } };
    const behaviour =
      served ?? survived ?? broken ?? unharmed ?? stillWorks ?? notReused ?? (name ? { [name]: check[name] } : null);
    return {
      path,
      expression: holds ?? answer ?? null,
      predicate:
        answer === undefined
          ? this.#optional(holds, [...path, always === undefined ? 'holds' : 'always'])
          : this.#predicate(answer, [...path, 'answer'], (formula) => answerPredicate(goal, formula)),
      ...(always !== undefined && { invariant: always }),
      probe: probe
        ? {
            ...probe,
            pattern: this.#pattern(probe.shows, [...path, 'probe', 'shows']),
          }
        : null,
      behaviour,
      otherwise,
    };
  }

  #trial({ id, title, weight, discreet, do: actions = [], expect, always }: TrialFile, path: Path): Trial {
    return {
      id,
      title,
      weight: weight ?? null,
      ...(discreet && { isDiscreet: true }),
      actions,
      expect: expect.flatMap((expected, at) => {
        const place = [...path, 'expect', at];
        this.#hasOne(expected, OBSERVATIONS, place);
        // Right after a fault the cluster hasn't noticed it, and everything looks healthy.
        if (expected.within === undefined && actions.length > 0)
          this.#note(
            place,
            FIELDS.missing('within', {
              ko: '마지막 동작 뒤에 기다릴 시간(초)입니다.',
              en: 'The seconds to wait after the last action.',
            }),
          );
        return repeated(expected).map(({ text, within = 0, ...check }) => ({
          text,
          within,
          check: this.#check(check, place),
        }));
      }),
      always: always
        ? {
            text: always.text,
            expression: always.holds,
            predicate: this.#predicate(always.holds, [...path, 'always', 'holds']),
          }
        : null,
    };
  }

  #noWorse({ noWorse, do: actions, expect, always }: TrialFile, file: LabFile, path: Path): Trial['noWorse'] {
    // The healthy cluster is built again from this lab alone, so it can't follow another.
    const rivals = Object.entries({ after: file.after, do: actions, expect: expect[0], always });
    for (const [name, value] of rivals) if (value) this.#note(path, FIELDS.oneOf(['noWorse', name]));
    const after = (noWorse?.after ?? []).map((step, at) => ({
      ...step,
      when: this.#predicate(step.when, [...path, 'after', at, 'when']),
    }));
    return { lab: this.lab, after, isStrict: noWorse?.strict ?? true };
  }

  /** Where points alone decide, a trial without points would say nothing. `noWorse` looks for weaknesses itself. */
  #weaknessTrial({ tolerated = [], exam = [], passMark, gradeAfterRestart }: LabFile): Trial[] {
    if (tolerated === 'all') return [];

    const ruledOutBy =
      (gradeAfterRestart && 'gradeAfterRestart') ||
      (passMark !== undefined && 'passMark') ||
      (exam.some(({ noWorse }) => noWorse) && 'noWorse');
    if (ruledOutBy) {
      if (tolerated.length > 0) this.#note(['tolerated'], FIELDS.nothingToTolerate(ruledOutBy));
      return [];
    }
    const entries = tolerated.map((each) => (typeof each === 'string' ? { weakness: each } : each));
    return [{ ...WEAKNESS_TRIAL, weaknesses: { lab: this.lab, tolerated: entries } }];
  }

  /** The goals are repeated by the trial `weaknesses`, unless `tolerated: all` has removed that. */
  #sampleTrial({ tolerated, exam = [], promises = [], gradeAfterRestart }: LabFile, goals: readonly Goal[]): Trial[] {
    // Disasters accept any design, so the goals needn't hold on every node.
    const promised = promises.filter(({ keepsOrders }) => !keepsOrders);
    const hasTest = exam.length + promised.length > 0 && !exam.some(({ noWorse }) => noWorse);
    if (tolerated !== 'all' || gradeAfterRestart || !hasTest) return [];

    return goals.some(mayBeRepeated) ? [{ ...SAMPLE_TRIAL, samples: this.lab }] : [];
  }

  #optional(text: string | undefined, path: Path): Predicate | null {
    return text === undefined ? null : this.#predicate(text, path);
  }

  #predicate(text: string, path: Path, make: (formula: Formula) => Predicate = conditionOf): Predicate {
    const formula = this.#trying(path, () => compileFormula(text));
    if (!formula) return () => false;
    const predicate = make(formula);
    this.#expressions.push({ path, formula, predicate });
    return predicate;
  }

  #pattern(text: string | undefined, path: Path): Pattern | null {
    return text === undefined ? null : this.#trying(path, () => compilePattern(text));
  }

  #trying<R>(path: Path, compile: () => R): R | null {
    try {
      return compile();
    } catch (error) {
      if (!(error instanceof MistakeError)) throw error;
      this.#note(path, error.mistake);
      return null;
    }
  }

  #note(path: Path, mistake: Mistake): void {
    const problem = this.source.problem(path, mistake);
    // An entry with `each` is compiled several times.
    if (!this.problems.some(({ line, message }) => line === problem.line && message.en === problem.message.en))
      this.problems.push(problem);
  }
}
