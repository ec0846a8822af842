import { worldFacts } from '../../analysis/facts/world-facts';
import { recover } from '../../kernel/expected-errors';
import { entryOf } from '../../kernel/records';
import type { CommandResult } from '../../shell/command';
import { allCommands } from '../../simulation/families';
import { SCRIPTS } from '../../simulation/scripts/mistakes';
import { firstOutputLine, Sandbox, STEP_LIMIT_MS } from '../../simulation/scripts/sandbox';
import type { ScriptStep } from '../../simulation/scripts/script';
import { withToolSet } from '../../simulation/tool-set';
import { PatternLimitError } from '../../text/regex/limit';
import { inBoth, type Translated } from '../../text/translated';
import type { ToolSetName } from '../../world/tool-set';
import type { World } from '../../world/world';
import { plainValue } from '../expressions/predicate';
import { unknown } from '../format/mistakes';
import type { Goal, Lab, Script } from '../format/model';
import { LabError, type Problem, placed, problemIn } from '../format/problem';
import { otherSeeds } from '../format/variables';
import { failureOf, runProbe } from '../grading/checks';
import { explained } from '../grading/exam';
import { grade, unmetRequiredGoals, type Verdict } from '../grading/goals';
import { settle } from '../grading/settle';
import { attemptTrial } from '../grading/trial';
import { weaknessesLeft } from '../grading/weaknesses';
import { misconceptionsOf } from '../misconceptions/read';
import { type FindLab, labWorld, withChosenTools } from '../worlds/lab-world';
import { deadServices } from './dead-services';
import { FRAGILE_START, hasDisasters, hasOmissions, startProblems } from './disasters';
import { earlyExam } from './early-exam';
import { type Finding, findingOf, type Observed, type Proof, ProofLog, type ProofOptions } from './finding';
import { type FindsSlip, followHints, followHintsAfter, promisesHints } from './follow-hints';
import { PROOFS } from './messages';
import { proveRecognized, proveUnrecognized } from './misconceptions';
import { missesOf } from './misses';
import { MUTANT_KINDS, type MutantKind } from './mutants/mutant';
import { proveMutants } from './mutants/prove';
import { proveOmissions } from './omissions/prove';
import { aftermath, type Failed, failedTrial, play } from './play';
import { proveRequirement } from './requirements/prove';
import { type Requirement, requirementsOf } from './requirements/read';
import { failures } from './review';
import { situationOf } from './situation';
import { followTrialHints, hasTrialHints } from './trial-hints';

export interface ProverOptions extends ProofOptions {
  readonly seed?: number;
  readonly find: FindLab;
  /** The tool set to prove the lab with, unless it has one of its own. */
  readonly tools?: ToolSetName;
  /** Tries every mutant of the solutions instead of a sample. */
  readonly allMutants?: boolean;
  /** Leaves out only whole lines of the solutions, and not each command of a chain. */
  readonly wholeLines?: boolean;
  /** Without it, the hints alone must lead out of typos and near misses. */
  readonly findsSlip?: FindsSlip;
  /** Awaited after each part of the proof. What it throws ends the proof. */
  readonly progress?: (done: number, of: number) => void | Promise<void>;
}

/**
 * Proves that a lab is solvable and that its grading can fail: the solution meets every goal; doing nothing meets none;
 * leaving out any one command is noticed; near misses don't pass; from each of these, the hints lead to every goal; the exam
 * is survived; promised symptoms are seen; mutants of the solution are graded rightly; other students' values can be
 * solved too, and so can the lab with the current tools. Throws LabError for what can't be played.
 */
export async function prove(
  general: Lab,
  options: ProverOptions,
  begun?: World,
  log = new ProofLog(options),
): Promise<Proof> {
  const { seed = 1, find, progress, tools } = options;
  const lab = general.variant(seed);
  const startOf = async (variant: Lab, its: number) =>
    withChosenTools(variant, await labWorld(variant, its, find), tools);
  const prover = new Prover(lab, begun ?? (await startOf(lab, seed)), log);
  const isChoiceOpen = (lab.tools ?? tools) === undefined;
  const parts = [
    ...(log.wants('nothing') ? [() => prover.nothing()] : []),
    () => prover.hints(prover.start, { ko: '시작 상태', en: 'the start' }),
    ...lab.solutions.flatMap((solution) => prover.partsOf(solution, options)),
    ...(log.wants('solution') ? lab.rightAttempts : []).map((script) => () => prover.rightAttempt(script)),
    ...(log.wants('near-miss', 'hints') ? lab.nearMisses : []).map((script) => () => prover.nearMiss(script, options)),
    ...(log.wants('requirement') ? requirementsOf(lab) : []).map((each) => () => prover.requirement(each)),
    ...(log.wants('misconception') && misconceptionsOf(lab).length > 0 ? [() => prover.misconceptions()] : []),
    ...MUTANT_KINDS.filter((kind) => log.wants(kind)).map((kind) => () => prover.mutants(kind, options)),
    ...(isChoiceOpen && log.wants('tools') ? lab.solutions : []).map((script) => () => prover.withCurrentTools(script)),
    ...(log.wants('variables') ? otherSeeds(lab.variables, seed) : []).map((other) => async () => {
      // A failure would only be repeated for every other student.
      if (!log.holds) return;
      const variant = lab.variant(other);
      const values = [...variant.values].map(([name, value]) => `${name}=${value}`).join(', ');
      const theirs = new Prover(variant, await startOf(variant, other), log, ` (${values})`);
      await theirs.nothing();
      for (const solution of variant.solutions) await theirs.solution(solution);
      await theirs.hints(theirs.start, { ko: '시작 상태', en: 'the start' });
    }),
  ];
  for (const [at, part] of parts.entries()) {
    await placed(lab.source.place(['goals']), part);
    await progress?.(at + 1, parts.length);
  }
  return log.proofOf(lab.id);
}

const NO_WORK: Script = { file: 'before.sh', steps: [] };

/** Checks the demands on a lab with one student's values. `whose` names those values in titles. */
class Prover {
  /** For each solution that passes: the worlds before each step, and the settled one after the last. */
  readonly #played = new Map<Script, World[]>();
  readonly #missed = new Map<Script, Problem[]>();

  constructor(
    readonly lab: Lab,
    readonly start: World,
    readonly log: ProofLog,
    readonly whose = '',
  ) {}

  #find(kind: Finding['kind'], { ko, en }: Translated, problems: readonly Problem[], observed?: Observed): void {
    this.log.add(findingOf(kind, { ko: ko + this.whose, en: en + this.whose }, problems, observed));
  }

  async nothing(): Promise<void> {
    const { lab } = this;
    const settled = await settle(lab, this.start);
    if (hasDisasters(lab)) return this.#find('nothing', FRAGILE_START, await startProblems(lab, settled));

    const verdicts = await grade(lab, settled);
    const met = verdicts.flatMap(({ goal, verdict, reason }, at) => {
      const isGuard = lab.goals[at]?.guard;
      // A step's slides may have met a goal that earns nothing.
      const isUnscored = lab.part && !isGuard && lab.goals[at]?.weight === 0;
      if (isUnscored || (verdict === 'met') === isGuard) return [];
      return {
        ...lab.source.place(['goals', at, 'checks']),
        ...(isGuard ? PROOFS.guardUnmet(goal, reason) : PROOFS.metAtStart(goal)),
      };
    });
    this.#find(
      'nothing',
      { en: 'doing nothing meets no goal', ko: '아무것도 하지 않으면 어떤 목표도 이루어지지 않습니다' },
      met,
    );
    // A goal that stays unsettled would never tell the student what is missing.
    const restless = verdicts.flatMap(({ goal, verdict }, at) =>
      verdict === 'unsettled' ? { ...lab.source.place(['goals', at, 'settling']), ...PROOFS.restless(goal) } : [],
    );
    if (restless.length > 0)
      this.#find(
        'nothing',
        { en: 'goals settle when nothing is done', ko: '가만히 두면 목표의 대기 상태가 끝납니다' },
        restless,
      );
  }

  /** The check of a solution, and the checks that need it to pass. */
  partsOf(solution: Script, { allMutants, wholeLines }: ProverOptions): (() => Promise<void>)[] {
    const isFirst = solution === this.lab.solutions[0];
    const passed = (part: (end: World, states: World[]) => void | Promise<void>) => async () => {
      const states = this.#played.get(solution);
      if (states) await part(states.at(-1) as World, states);
    };
    const { log } = this;
    const dependent = [
      ...(isFirst && log.wants('expressions') ? [passed((end) => this.#expressions(end))] : []),
      ...(log.wants('omission', 'hints') && hasOmissions(this.lab, solution, allMutants) ? solution.steps : []).map(
        (_, at) => passed((_end, states) => this.#omission(solution, at, states, wholeLines)),
      ),
      ...(log.wants('exam') ? [passed((end) => this.#exam(end, isFirst ? '' : ` (${solution.file})`))] : []),
      ...(log.wants('offer') ? [passed((_end, states) => this.#offer(solution, states))] : []),
      ...(log.wants('symptom') ? [passed((end) => this.#symptoms(end))] : []),
    ];
    return dependent.length > 0 || log.wants('solution', 'requirement', 'misconception', ...MUTANT_KINDS)
      ? [() => this.solution(solution), ...dependent]
      : [];
  }

  async solution(script: Script): Promise<void> {
    const { file } = script;
    this.#find(
      'solution',
      { en: `${file} meets every goal`, ko: `${file}: 모든 목표를 이룹니다` },
      await this.#solve(script),
    );

    const { text, exempt, files } = this.lab;
    const end = this.#played.get(script)?.at(-1);
    if (!end) return;
    const marked = (entryOf(files, file) ?? '')
      .split('\n')
      .flatMap((line, at) => (line.startsWith('# FIXME') ? at + 1 : []));
    this.#find('solution', { en: `what ${file} builds works`, ko: `${file}: 만든 것이 작동합니다` }, [
      ...marked.map((line) => problemIn(file, PROOFS.unfinished(), line)),
      ...(await deadServices(this.start, await aftermath(end), script, `${text.en}\n\n${text.ko}`, exempt)),
    ]);
  }

  /** Students may choose the current tools for any lab that doesn't name its own. */
  async withCurrentTools(script: Script): Promise<void> {
    // A failure would only be repeated.
    if ((await this.#solve(script)).length > 0) return;
    const { file } = script;
    const current = new Prover(this.lab, await withToolSet(this.start, 'current'), new ProofLog({}));
    const claim = {
      en: `${file} meets every goal with the current tools`,
      ko: `${file}: 최신 버전에서도 모든 목표를 이룹니다`,
    };
    this.#find('tools', claim, await current.#solve(script));
  }

  /** Plays a solution once and returns why it does not pass. */
  async #solve(script: Script): Promise<Problem[]> {
    const known = this.#missed.get(script);
    if (known) return known;
    const { lab } = this;
    const { file } = script;
    const failed: Problem[] = [];
    const failing = new Set<ScriptStep>();
    const states = await play(lab, this.start, script.steps, file, (step, result) => {
      failing.add(step);
      failed.push(failure(file, step, result));
    });
    const took = (at: number) => (states[at + 1] as World).now - (states[at] as World).now;
    const hanging = script.steps.flatMap((step, at) =>
      failing.has(step) && took(at) >= STEP_LIMIT_MS ? problemIn(file, PROOFS.hangs(step.command), step.line) : [],
    );
    if (hanging.length > 0)
      this.#find('solution', { en: `every command of ${file} ends`, ko: `${file}: 모든 명령이 끝납니다` }, hanging);
    const end = await settle(lab, states.pop() as World);
    const problems: Problem[] = [];
    if (end.lab?.handedIn) problems.push(lab.source.problem(['minutes'], PROOFS.late(file)));
    for (const [at, { verdict }] of (await grade(lab, end)).entries()) {
      problems.push(...(verdict === 'met' ? unoffered(lab, at, end) : await whyUnmet(lab, at, end, file)));
    }
    // A solution may show a command that fails; it matters only where goals are missed.
    if (problems.length > 0) problems.unshift(...failed);
    else this.#played.set(script, [...states, end]);
    this.#missed.set(script, problems);
    return problems;
  }

  /** In the solved world, every machine and fact that the lab mentions must exist. */
  #expressions(solved: World): void {
    const { lab } = this;
    const there = Object.keys({ ...this.start.machines, ...solved.machines });
    const absent = lab.machines.flatMap((name, at) =>
      there.includes(name) ? [] : lab.source.problem(['machines', at], unknown('machine', name, there)),
    );
    this.#find(
      'expressions',
      { en: 'every expression has an answer at the end', ko: '풀이가 끝나면 모든 식을 계산할 수 있습니다' },
      [...absent, ...failures(lab, solved)],
    );
  }

  async #omission(script: Script, at: number, states: readonly World[], wholeLines?: boolean): Promise<void> {
    const { lab, log } = this;
    const { file, steps } = script;
    const step = steps[at] as ScriptStep;
    const { line } = step;
    // One line can stand for several machines.
    const on = steps.some((other) => other !== step && other.line === line) ? ` (${step.machine})` : '';

    const endOf = (rest: readonly ScriptStep[]) => this.#afterPossible(states[at] as World, { file, steps: rest });
    const context = {
      lab,
      log,
      script,
      states,
      wholeLines,
      endOf,
      failedTrial: (world: World) => this.#failedTrial(world),
    };
    const played = log.wants('omission') ? await proveOmissions(context, at, `${file}:${line}${on}`) : undefined;
    if (!promisesHints(lab) || !log.wants('hints')) return;

    const end = played ?? (await endOf(steps.slice(at + 1)));
    await this.hints(end, { ko: `${file}:${line}${on} 줄을 뺀 상태`, en: `${file} without line ${line}${on}` });
  }

  async rightAttempt(script: Script): Promise<void> {
    const { file } = script;
    const misses = await missesOf(this.lab, this.start, script);
    const problems = misses.map(({ id, reason }) => problemIn(file, PROOFS.rightAttemptFails(id, reason)));
    this.#find('solution', { en: `${file} passes`, ko: `${file}: 통과합니다` }, problems);
  }

  async nearMiss(script: Script, { findsSlip }: ProverOptions): Promise<void> {
    const { file } = script;
    // It must fail for the intended reason, not because of a typo.
    const typos: Problem[] = [];
    const { world, played } = this.#afterCommonSteps(script);
    const end = await this.#after(world, { file, steps: script.steps.slice(played) }, async (step, result) => {
      if (await isTypo(result)) typos.push(failure(file, step, result));
    });
    if (this.log.wants('near-miss')) await this.#refused(script, end, typos);
    const slip = { start: this.start, steps: script.steps, findsSlip };
    await this.hints(end, { ko: `${file} 뒤의 상태`, en: file }, (...way) => followHintsAfter(slip, ...way));
    await this.#trialHints(script, end);
  }

  async #trialHints({ file }: Script, end: World): Promise<void> {
    const { lab } = this;
    if (!lab.hasHints || !this.log.wants('hints') || !lab.exam.some((trial) => hasTrialHints(lab, trial))) return;
    if (unmetRequiredGoals(lab, await grade(lab, end)).length > 0) return;

    const solved = this.#played.get(lab.solutions[0] as Script)?.at(-1);
    const { trials, typed, stuck, endsInLook } = await followTrialHints(lab, end, solved);
    if (trials.length === 0) return;
    const ids = trials.join(', ');
    this.#find(
      'hints',
      { en: `hints help with ${ids} after ${file}`, ko: `${file} 뒤의 상태에서 힌트가 ${ids} 시험을 돕습니다` },
      stuck ? [stuck] : [],
      { detail: `${typed} typed${endsInLook ? ', then one that only looks' : ''}`, about: { ko: file, en: file } },
    );
  }

  async requirement(requirement: Requirement): Promise<void> {
    this.log.add(await proveRequirement(requirement, this.lab, (attempt) => this.#endOf(attempt)));
  }

  async misconceptions(): Promise<void> {
    const { lab, log } = this;
    const restOf = async (script: Script) =>
      settle(lab, await aftermath(this.#played.get(script)?.at(-1) ?? (await this.#endOf(script))));

    for (const misconception of misconceptionsOf(lab))
      for (const attempt of misconception.attempts) log.add(await proveRecognized(misconception, attempt, lab, restOf));

    for (const script of [NO_WORK, ...lab.solutions, ...lab.rightAttempts])
      log.add(proveUnrecognized(lab, script, await restOf(script)));
  }

  #endOf(attempt: Script): Promise<World> {
    const { world, played } = this.#afterCommonSteps(attempt);
    return this.#after(world, { ...attempt, steps: attempt.steps.slice(played) });
  }

  /** A near miss often begins like the solution, and those steps needn't be played again. */
  #afterCommonSteps({ steps }: Script): { world: World; played: number } {
    const solution = this.lab.solutions[0] as Script;
    const states = this.#played.get(solution) ?? [this.start];
    const isCommon = ({ machine, user, command }: ScriptStep, at: number) => {
      const other = solution.steps[at];
      return at + 1 < states.length && other?.machine === machine && other.user === user && other.command === command;
    };
    const differing = steps.findIndex((step, at) => !isCommon(step, at));
    // The last state has settled, which only a step that waits makes up for.
    const common = differing < 0 ? steps.length : differing;
    const played =
      common === solution.steps.length && !steps[common - 1]?.command.startsWith('sleep ') ? common - 1 : common;
    return { world: states[played] as World, played };
  }

  async #refused({ file, steps }: Script, end: World, typos: readonly Problem[]): Promise<void> {
    const verdicts = await grade(this.lab, end);
    // Where points decide, one mistake needn't fail the lab, but it must cost some.
    const goals = ids(
      this.lab.passMark === undefined
        ? unmetRequiredGoals(this.lab, verdicts)
        : verdicts.filter(({ verdict }) => verdict !== 'met'),
    );
    if (goals.length === 0) goals.push(...(await this.#failedTrial(end)));
    this.#find(
      'near-miss',
      { en: `${file} doesn't pass`, ko: `${file}: 통과하지 못합니다` },
      goals.length > 0 ? typos : [problemIn(file, PROOFS.passes(), steps[0]?.line)],
      { detail: `fails ${goals.join(', ')}`, goals },
    );
  }

  /** The id of the first trial that counts and fails, if there is one. */
  async #failedTrial(world: World): Promise<string[]> {
    const trial = await failedTrial(this.lab, world, this.#played.get(this.lab.solutions[0] as Script)?.at(-1));
    return trial ? [trial.id] : [];
  }

  /** Passes over a fault that needed the step that was left out, as the page would refuse it. */
  async #afterPossible(world: World, { file, steps }: Script): Promise<World> {
    try {
      return await this.#after(world, { file, steps });
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      const possible = steps.filter(({ machine, line }) => machine !== 'fault' || line !== error.problems[0]?.line);
      if (possible.length === steps.length) throw error;
      return this.#afterPossible(world, { file, steps: possible });
    }
  }

  async #after(world: World, { file, steps }: Script, failed?: Failed): Promise<World> {
    return settle(this.lab, (await play(this.lab, world, steps, file, failed)).at(-1) as World);
  }

  /**
   * Types what the last rung of each hint says, as it comes, until every goal is met: once by hints for the first open goal,
   * once by hints for the last one, since students ask about any. A lab without hints promises none.
   */
  async hints(world: World, from: Translated, follow = followHints): Promise<void> {
    if (!promisesHints(this.lab) || !this.log.wants('hints')) return;
    // If even the solution fails, the fault lies with a check and not with the hints.
    if ((await this.#solve(this.lab.solutions[0] as Script)).length > 0) return;
    const byFirst = await follow(this.lab, world, 0);
    const ways = byFirst.stuck ? [byFirst] : [byFirst, await follow(this.lab, world, -1)];
    this.#find(
      'hints',
      { en: `hints lead from ${from.en} to every goal`, ko: `${from.ko}에서 힌트를 따르면 모든 목표를 이룹니다` },
      ways.flatMap(({ stuck }) => stuck ?? []),
      {
        detail: `${Math.max(...ways.map(({ typed }) => typed))} typed`,
        about: inBoth((language) => from[language] + this.whose),
      },
    );
  }

  mutants(kind: MutantKind, options: ProverOptions): Promise<void> {
    const solutions = [...this.#played].map(([script, states]) => ({ script, states }));
    return proveMutants(kind, this.lab, solutions, this.log, options);
  }

  async #exam(solved: World, by: string): Promise<void> {
    const { exam, source } = this.lab;
    for (const [at, trial] of exam.entries()) {
      const problems: Problem[] = [];
      const attempt = await placed(source.place(['exam', at, 'do']), () =>
        attemptTrial(trial, solved, {
          wrap: async (index, run) => {
            const action = trial.actions[index];
            const place = source.place(['exam', at, 'do', index]);
            const result = await placed(place, run);
            // A fault that never happened is always survived.
            if (result && action && 'run' in action && (await isTypo(result)))
              problems.push(failure(place.file, { ...action.run, ...place }, result));
          },
        }),
      );
      const { id, verdict, detail, evidence } = await explained(attempt);
      if (verdict === 'failed' && trial.weaknesses) {
        const left = await weaknessesLeft(this.start, solved, trial.weaknesses.tolerated, this.lab);
        const field = trial.weaknesses.tolerated.length > 0 ? 'tolerated' : 'id';
        problems.push(source.problem([field], PROOFS.weaknesses(left.join(', '), detail)));
      } else if (verdict === 'failed') {
        const situation = situationOf(solved, attempt.moments.at(-1) as World);
        problems.push({
          ...source.place((trial.promise ?? trial.disaster)?.path ?? ['exam', at, 'expect']),
          ...PROOFS.trial(id, detail, situation),
        });
      }
      this.#find('exam', { en: `the exam's ${id} is survived${by}`, ko: `${id} 시험을 통과합니다${by}` }, problems, {
        detail: detail.en,
        ...(evidence && { evidence }),
      });
    }
  }

  async #offer(solution: Script, states: readonly World[]): Promise<void> {
    const { lab } = this;
    // The panel doesn't call the work done while a fault may be latent, and with a pass mark it doesn't offer the exam.
    if (lab.exam.length === 0 || lab.gradeAfterRestart || lab.passMark || lab.goals.some(({ latent }) => latent))
      return;
    // Disasters are the task itself, and the test is offered from the start.
    if (hasDisasters(lab)) return;
    // Without hints nobody is led from goal to goal, and the promises are a part of the task.
    if (!promisesHints(lab) && lab.exam.some(({ promise }) => promise)) return;
    this.#find(
      'offer',
      {
        en: `the exam can be passed once ${solution.file} has met the required goals`,
        ko: `${solution.file}: 필수 목표를 이루면 시험을 통과할 수 있습니다`,
      },
      await earlyExam(lab, solution, states),
    );
  }

  async #symptoms(solved: World): Promise<void> {
    for (const [index, { at, machine, run, shows, pattern }] of this.lab.symptoms.entries()) {
      const place = this.lab.source.place(['symptoms', index, 'shows']);
      const { stdout, stderr } = await placed(place, () =>
        new Sandbox(at === 'start' ? this.start : solved).type({ machine, command: run }),
      );
      const shown = stdout + stderr;
      const matches = recover(PatternLimitError, null, () => pattern?.test(shown));
      const mistake = matches === null ? PROOFS.patternLimit() : PROOFS.symptom(shows, shown.trim().slice(0, 200));

      this.#find(
        'symptom',
        { en: `${machine}# ${run} shows ${shows}`, ko: `${machine}# ${run}: 출력이 맞습니다 (${shows})` },
        matches ? [] : [{ ...place, ...mistake }],
      );
    }
  }
}

/** Finds the check of a goal that a solution fails, and what the check saw. */
async function whyUnmet(lab: Lab, goal: number, end: World, file: string): Promise<Problem[]> {
  const { id, checks } = lab.goals[goal] as Goal;
  for (const check of checks) {
    const { reason } = (await failureOf(check, end)) ?? {};
    if (!reason) continue;
    const { path, probe, behaviour, expression, invariant } = check;
    const isHere = (other: readonly PropertyKey[]) => path.every((key, depth) => other[depth] === key);
    const errors = failures(lab, end, isHere);
    const place = lab.source.place(path);
    // A missing field may be the author's misspelling, or something that the script has not set up.
    if (errors.length > 0) return [...errors, { ...place, ...PROOFS.unmet(file, id, reason, expression ?? 'after') }];

    const result = probe && (await placed(place, () => runProbe(probe, end)));
    // The present value of an invariant says nothing about its breach.
    const formula = !invariant && lab.expressions.find((each) => each.formula.source === expression)?.formula;
    const seen = formula
      ? `${formula.source}: ${JSON.stringify(plainValue(formula.evaluate(worldFacts(end), end)))}`
      : probe
        ? `${probe.machine}# ${probe.run}: ${result ? `$? = ${result.status}, "${firstOutputLine(result)}"` : 'power off'}`
        : (invariant ?? Object.keys(behaviour ?? {})[0] ?? (check.after?.isBeforeRestart ? 'beforeRestart' : 'after'));
    return [{ ...place, ...PROOFS.unmet(file, id, reason, seen) }];
  }
  // Each passes alone: time was up, or the probes are too much work together.
  return end.lab?.handedIn ? [] : [lab.source.problem(['goals', goal], SCRIPTS.endless())];
}

/** A script can type an answer that the panel doesn't offer. */
function unoffered({ goals, source }: Lab, at: number, end: World): Problem[] {
  const { id, question } = goals[at] as Goal;
  const given = entryOf(end.lab?.answers, id) ?? '';
  const isOffered =
    !question?.choices.length || question.choices.some((choice) => choice.toLowerCase() === given.toLowerCase());
  return isOffered ? [] : [source.problem(['goals', at, 'choices'], PROOFS.notOffered(given))];
}

const failure = (file: string, { command, line }: Pick<ScriptStep, 'command' | 'line'>, result: CommandResult) =>
  problemIn(file, SCRIPTS.failed(command, result.status, firstOutputLine(result)), line);

/** A command that no package provides is a typo. One that is merely not installed may be intended. */
async function isTypo({ stderr }: CommandResult): Promise<boolean> {
  const name = /: (\S+): command not found/.exec(stderr)?.[1];
  return name !== undefined && !Object.hasOwn((await allCommands()).programs, name);
}

const ids = (verdicts: readonly Verdict[]) => verdicts.map(({ goal }) => goal);
