import { worldFacts } from '../../analysis/facts/world-facts';
import { isTerminalLocked } from '../../kernel/locks';
import { entryOf } from '../../kernel/records';
import { isDirective } from '../../simulation/scripts/script';
import { type Mistake, MistakeError } from '../../text/mistake';
import { nearest } from '../../text/nearest';
import type { World } from '../../world/world';
import { ExpressionLimitError, PredicateError } from '../expressions/predicate';
import { ANY } from '../expressions/syntax-tree';
import { isSource } from '../format/files';
import { FIELDS, unknown } from '../format/mistakes';
import type { Behaviour, Check, Lab } from '../format/model';
import { LabError, lineAt, type Place, type Problem, problemIn } from '../format/problem';
import { ALL_TEXTS, doubtsOf, TEXTS } from '../format/reading/doubts';
import type { Path } from '../format/reading/source';
import { fenceMachines } from '../format/text-notation';
import { machinesOf } from '../grading/actions';
import { probeBudget, runProbe } from '../grading/checks';
import { isReference } from '../grading/machine-references';
import type { FindLab } from '../worlds/lab-world';
import { commandsGivenAway } from './challenge';
import { directiveMistakes } from './directives';

/** Finds probable mistakes in a lab that can be read and started. */
export async function review(lab: Lab, start: World, find: FindLab): Promise<Problem[]> {
  const names = [...unknownMachines(lab, start), ...unknownFacts(lab, start)];
  const found = [
    ...names,
    ...lockedTerminals(lab, start),
    ...doubtsOf(lab),
    ...commandsGivenAway(lab),
    ...(await deadLinks(lab, find)),
    ...(await excesses(lab, start)),
  ];
  // Students can ask for hints at once, so their conditions must work in the start world.
  if (names.length === 0) found.push(...failures(lab, start, ([list]) => list === 'hints'));
  return [
    ...new Map(found.map((problem) => [`${problem.file}:${problem.line}:${problem.message.en}`, problem])).values(),
  ];
}

/** The first expression or probe that exceeds its limit already in the start world. No page opens such a lab. */
export async function excesses(lab: Lab, start: World): Promise<Problem[]> {
  for (const { path, predicate } of lab.expressions) {
    const error = errorOf(() => predicate(worldFacts(start), start));
    if (error instanceof ExpressionLimitError) return [lab.source.problem(path, error.mistake)];
  }
  const allowance = probeBudget();
  for (const { path, probe } of probesOf(lab.goals.flatMap(({ checks }) => checks))) {
    // The resource may not exist yet.
    if (isReference(probe.machine)) continue;
    try {
      await runProbe(probe, start, allowance);
    } catch (error) {
      if (!(error instanceof MistakeError)) throw error;
      return [lab.source.problem([...path, 'run'], error.mistake)];
    }
  }
  return [];
}

/** The expressions that cannot be evaluated in a world. */
export function failures(lab: Lab, world: World, counts: (path: Path) => boolean = () => true): Problem[] {
  return lab.expressions.flatMap(({ path, predicate }) => {
    const error = counts(path) ? errorOf(() => predicate(worldFacts(world), world)) : null;
    return error ? lab.source.problem(path, error.mistake) : [];
  });
}

function errorOf(evaluate: () => unknown): PredicateError | null {
  try {
    evaluate();
    return null;
  } catch (error) {
    if (!(error instanceof PredicateError)) throw error;
    return error;
  }
}

const probesOf = (checks: readonly Check[]) =>
  checks.flatMap(({ probe, path }) => (probe ? { probe, path: [...path, 'probe'] } : []));

function machinesIn(behaviour: Behaviour | null): string[] {
  const { fenceable, running, mayRun, takesOver, servedAt, admits } = behaviour ?? {};
  const names = [
    typeof fenceable === 'object' ? fenceable.node : fenceable,
    typeof running === 'object' ? running.on : undefined,
    mayRun?.on,
    ...[takesOver?.on].flat(),
    behaviour?.exports?.machine,
    servedAt?.from,
    admits?.machine,
  ];
  return names.flatMap((name) => (name === undefined || name === 'all' ? [] : name));
}

const CREATES_MACHINE = /\bvirt-(install|clone)\b|\bvirsh\b.* (define|create|domrename|restore) /;

function unknownMachines(lab: Lab, start: World): Problem[] {
  // A lab may list machines that students create.
  const createsMachines = Object.entries(lab.files).some(
    ([path, text]) => isSource(path) && CREATES_MACHINE.test(text),
  );
  const known = [...new Set([...Object.keys(start.machines), ...(createsMachines ? lab.machines : [])])];
  const named = (name: string, place: () => Place): Problem[] =>
    name === ANY || isReference(name) || known.includes(name)
      ? []
      : [{ ...place(), ...unknown('machine', name, known) }];
  const promises = lab.exam.flatMap(({ promise }) => promise ?? []);
  const checks = [
    ...promises.flatMap(({ commands }) => commands),
    ...lab.goals.flatMap((goal) => goal.checks),
    ...lab.exam.flatMap(({ expect }) => expect.map(({ check }) => check)),
  ];
  const inYaml = (name: string, ...path: Path) => named(name, () => lab.source.place(path, name));
  return [
    ...lab.machines.flatMap((name, at) => inYaml(name, 'machines', at)),
    ...lab.expressions.flatMap(({ path, formula }) =>
      formula.chains.flatMap(([first, name]) => (first === 'machines' && name ? inYaml(name, ...path) : [])),
    ),
    ...probesOf(checks).flatMap(({ probe, path }) => inYaml(probe.machine, ...path, 'machine')),
    ...checks.flatMap(({ behaviour, path }) => machinesIn(behaviour).flatMap((name) => inYaml(name, ...path))),
    ...lab.hints.flatMap(({ command, at }) =>
      command ? inYaml(command.machine, 'hints', at, 'command', 'machine') : [],
    ),
    ...lab.exam.flatMap(({ actions }, trial) =>
      actions.flatMap((action, at) => machinesOf(action).flatMap((name) => inYaml(name, 'exam', trial, 'do', at))),
    ),
    ...promises.flatMap(({ on = [], staysUp = [], path }) =>
      [...on, ...staysUp].flatMap((name) => inYaml(name, ...path)),
    ),
    ...lab.symptoms.flatMap(({ machine }, at) => inYaml(machine, 'symptoms', at, 'machine')),
    ...[...lab.solutions, ...lab.nearMisses].flatMap(({ file, steps }) =>
      steps.flatMap((step) => (isDirective(step) ? [] : named(step.machine, () => ({ file, line: step.line })))),
    ),
    ...[lab.before ?? [], ...lab.solutions, ...lab.nearMisses]
      .flat()
      .flatMap(({ file, steps }) =>
        steps
          .filter((step) => isDirective(step, known))
          .flatMap((step) => directiveMistakes(step, known).map((each) => problemIn(file, each, step.line))),
      ),
    ...TEXTS.filter((file) => lab.files[file]?.trim()).flatMap((file) => {
      const text = file === 'ko.md' ? lab.text.ko : lab.text.en;
      return [...text.matchAll(/^```(.+)/gm)].flatMap(({ 1: info = '', index }) =>
        fenceMachines(info).flatMap((name) => named(name, () => ({ file, line: lineAt(text, index) }))),
      );
    }),
  ];
}

/** The prover types anywhere, so it would accept a solution that students can't enter. */
function lockedTerminals({ machines, solutions, hints, source }: Lab, start: World): Problem[] {
  const uses = [
    ...machines.map((machine, at) => ({ machine, place: () => source.place(['machines', at]) })),
    ...hints.flatMap(({ command, at }) =>
      command ? { machine: command.machine, place: () => source.place(['hints', at, 'command']) } : [],
    ),
    ...solutions.flatMap(({ file, steps }) =>
      steps.map(({ machine, line }) => ({ machine, place: () => ({ file, line }) })),
    ),
  ];
  return uses
    .filter(({ machine }) => isTerminalLocked(start, machine))
    .map(({ machine, place }) => ({ ...place(), ...FIELDS.lockedTerminal(machine) }));
}

async function deadLinks({ files }: Lab, find: FindLab): Promise<Problem[]> {
  const problems: Problem[] = [];
  for (const file of ALL_TEXTS) {
    const text = files[file] ?? '';
    for (const { 1: id = '', index } of [...text.matchAll(/\]\(#lab=([\w-]+)/g)].slice(0, 50)) {
      try {
        await find(id);
      } catch (error) {
        // Errors inside the linked lab are not this lab's.
        if (error instanceof MistakeError) problems.push(problemIn(file, error.mistake, lineAt(text, index)));
        else if (!(error instanceof LabError)) throw error;
      }
    }
  }
  return problems;
}

/** The parts of a machine's facts whose fields are the same in every world. */
const FIXED = /^(cluster|firewall|target|initiator|units|units\.[^.]+)?$/;

/** Finds misspelt facts, even where evaluation never reaches them: after `&&`, or in a loop over an empty list. */
function unknownFacts({ expressions, source }: Lab, start: World): Problem[] {
  const [sample = {}] = Object.values(worldFacts(start).machines);
  return expressions.flatMap(({ path, formula }) =>
    formula.chains.flatMap(([first, , ...fields]) => {
      const found = first === 'machines' ? misspelt(fields, sample) : null;
      return found ? source.problem(path, found.mistake, found.field) : [];
    }),
  );
}

function misspelt(fields: readonly string[], sample: object): { field: string; mistake: Mistake } | null {
  let facts = sample as Record<string, unknown>;
  for (const [at, field] of fields.entries()) {
    if (field === ANY || !FIXED.test(fields.slice(0, at).join('.'))) return null;
    // Any unit may be named, so only the misspelling of a common one is noticed.
    if (fields[at - 1] === 'units' && nearest(field, Object.keys(facts)) === undefined) {
      facts = Object.values(facts)[0] as Record<string, unknown>;
      continue;
    }
    if (!Object.hasOwn(facts, field)) return { field, mistake: unknown('fact', field, Object.keys(facts)) };
    facts = entryOf(facts, field) as Record<string, unknown>;
  }
  return null;
}
