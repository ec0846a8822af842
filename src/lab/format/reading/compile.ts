import { compilePattern, type Pattern } from '../../expressions/pattern';
import { compileFormula, conditionOf, type Formula, type Predicate } from '../../expressions/predicate';
import { answerPredicate } from '../../grading/question';
import { FIELDS, unknown } from '../mistakes';
import type { Check, Goal, HintLadder, Lab, Trial } from '../model';
import { type Mistake, MistakeError, type Problem } from '../problem';
import type { CheckFile, GoalFile, LabFile, TrialFile } from '../schema';
import type { Path, Source } from './source';

/** Compiles the expressions and patterns of `lab.yaml`, and collects their errors. */
export class Compiler {
  readonly #expressions: Lab['expressions'][number][] = [];

  constructor(
    readonly source: Source,
    readonly problems: Problem[],
  ) {}

  compile(file: LabFile): Pick<Lab, 'goals' | 'hints' | 'exam' | 'symptoms' | 'expressions'> {
    const ids = file.goals.map(({ id }) => id);
    return {
      goals: file.goals.map((goal, at) => {
        if (ids.indexOf(goal.id) < at) this.#note(['goals', at, 'id'], FIELDS.sameId(goal.id));
        return this.#goal(goal, ['goals', at]);
      }),
      hints: (file.hints ?? []).map((hint, at): HintLadder => {
        if (!ids.includes(hint.goal)) this.#note(['hints', at, 'goal'], unknown('goal', hint.goal, ids));
        return { ...hint, when: this.#optional(hint.when, ['hints', at, 'when']) };
      }),
      exam: (file.exam ?? []).map((trial, at) => this.#trial(trial, ['exam', at])),
      symptoms: (file.symptoms ?? []).map((symptom, at) => ({
        ...symptom,
        pattern: this.#pattern(symptom.shows, ['symptoms', at, 'shows']),
      })),
      expressions: this.#expressions,
    };
  }

  #goal(goal: GoalFile, path: Path): Goal {
    const isQuestion = goal.checks.some(({ answer }) => answer !== undefined);
    if (goal.choices && !isQuestion) this.#note([...path, 'choices'], FIELDS.noQuestion());
    if (goal.hidden && isQuestion) this.#note([...path, 'hidden'], FIELDS.hiddenQuestion());
    return {
      id: goal.id,
      level: goal.level ?? 'required',
      text: goal.text,
      // A correct answer stays correct when the cluster changes later.
      latched: goal.latched ?? isQuestion,
      weight: goal.weight ?? 1,
      partial: goal.partial ?? false,
      hidden: goal.hidden ?? false,
      question: isQuestion ? { choices: goal.choices?.map(String) ?? [] } : null,
      settling: this.#optional(goal.settling, [...path, 'settling']),
      checks: goal.checks.map((check, at) => this.#check(check, goal.id, [...path, 'checks', at])),
    };
  }

  #check({ holds, probe, answer, otherwise }: CheckFile, goal: string, path: Path): Check {
    if ([holds, probe, answer].filter((way) => way !== undefined).length !== 1)
      this.#note(path, FIELDS.oneOf(['holds', 'probe', 'answer']));
    return {
      predicate:
        answer === undefined
          ? this.#optional(holds, [...path, 'holds'])
          : this.#predicate(answer, [...path, 'answer'], (formula) => answerPredicate(goal, formula)),
      probe: probe ? { ...probe, pattern: this.#pattern(probe.shows, [...path, 'probe', 'shows']) } : null,
      otherwise,
    };
  }

  #trial({ id, title, do: actions, expect, always }: TrialFile, path: Path): Trial {
    return {
      id,
      title,
      actions,
      expect: expect.map(({ text, within, holds }, at) => ({
        text,
        within,
        predicate: this.#predicate(holds, [...path, 'expect', at, 'holds']),
      })),
      always: always
        ? { text: always.text, predicate: this.#predicate(always.holds, [...path, 'always', 'holds']) }
        : null,
    };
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
    this.problems.push(this.source.problem(path, mistake));
  }
}
