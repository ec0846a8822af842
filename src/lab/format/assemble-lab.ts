import { entryOf } from '../../kernel/records';
import { expandRanges, parseScript, ScriptError } from '../../simulation/scripts/script';
import type { Mistake } from '../../text/mistake';
import { inBoth } from '../../text/translated';
import { challengeOf } from './challenge';
import { isBinary, type LabFiles, sizeOf, tally } from './files';
import { shownTitle, textFor } from './languages';
import { LIMITS } from './limits';
import { FIELDS, FILES, unknown } from './mistakes';
import type { Lab, Script } from './model';
import { LabError, type Problem, problemIn } from './problem';
import { Compiler } from './reading/compile';
import type { LabFile } from './schema';
import { withTasksHidden } from './tasks';
import { filled, type Values } from './variables';

export const SOLUTION = /^solution[a-z0-9-]*\.sh$/;

interface Parts extends Pick<Lab, 'files' | 'source' | 'variables' | 'values'> {
  readonly name: string | null;
  readonly file: LabFile;
  readonly scripts: ReturnType<typeof scriptsOf>;
  /** The seed of `values`, and how to read the lab for another. */
  readonly student?: { readonly seed: number; readFor(seed: number): Lab };
}

const UNPLACED: Lab['source'] = {
  place: () => ({ file: 'lab.yaml', line: 1 }),
  problem: (_path, mistake) => problemIn('lab.yaml', mistake),
};

/** A lab without variables whose `lab.yaml` the build has read and checked. It needs neither a YAML parser nor the schema. */
export function labOfFile(file: LabFile, files: LabFiles): Lab {
  const problems: Problem[] = [];
  const values: Values = new Map();
  const scripts = scriptsOf(files, values, problems);
  const lab = assembleLab({ name: null, file, files, source: UNPLACED, variables: {}, values, scripts }, problems);
  if (problems.length > 0) throw new LabError(problems);
  return lab;
}

export function scriptsOf(files: LabFiles, values: Values, problems: Problem[]) {
  const read = (pattern: RegExp) => readScripts(files, pattern, values, problems);
  const [before = null] = read(/^before\.sh$/);
  return {
    before,
    solutions: read(SOLUTION),
    rightAttempts: read(/^right\/.*\.sh$/),
    nearMisses: read(/^wrong\/.*\.sh$/),
  };
}

/** Compiles a checked `lab.yaml`, and joins it with the folder's other files. */
export function assembleLab(parts: Parts, problems: Problem[]): Lab {
  const { name, file, files, source, variables, values, student } = parts;
  const { before, solutions, rightAttempts, nearMisses } = parts.scripts;
  // A machine may itself be called web1-2.
  const names = new Set([
    ...file.machines,
    ...(file.topology?.machines.map((machine) => machine.name) ?? []),
    ...[before, ...solutions].flatMap((script) => script?.steps.flatMap(({ command }) => command.split(/[\s=]/)) ?? []),
  ]);
  const withRanges = (script: Script): Script => {
    const steps = expandRanges(script.steps, names);
    const beyond = steps[LIMITS.commands];
    if (beyond) problems.push(problemIn(script.file, FIELDS.most(String(LIMITS.commands)), beyond.line));
    return { ...script, steps };
  };
  const text = inBoth((language) => withTasksHidden(filled(textFor(files, language), values)));
  const handouts = readHandouts(file, { files, source, values }, problems);
  const compiled = new Compiler(source, problems, () => lab).compile(file);
  let other: { readonly seed: number; readonly lab: Lab } | undefined;
  const lab: Lab = {
    id: name ?? file.id,
    exercise: file.exercise ?? null,
    title: shownTitle(file.title),
    duration: file.duration,
    difficulty: file.difficulty,
    subject: file.subject,
    world: file.world,
    topology: file.topology ?? null,
    after: file.after ?? null,
    part: file.part,
    machines: file.machines,
    aged: file.aged ?? [],
    faults: file.faults ?? [],
    minutes: file.minutes ?? null,
    freeWaits: file.freeWaits ?? false,
    enforcesLabels: file.enforcesLabels ?? true,
    tools: file.tools,
    gradeAfterRestart: file.gradeAfterRestart ?? false,
    passMark: file.passMark,
    topics: file.topics ?? [],
    customers: file.customers,
    locked: file.locked ?? [],
    isStudentEdition: file.edition === 'student',
    handouts,
    text,
    challenge: challengeOf(files, text, compiled.goals, values),
    ...compiled,
    before: before && withRanges(before),
    solutions: solutions.map(withRanges),
    rightAttempts: rightAttempts.map(withRanges),
    nearMisses: nearMisses.map(withRanges),
    exempt: file.exempt ?? [],
    files,
    source,
    variables,
    values,
    variant(wanted) {
      if (!student || wanted === student.seed || values.size === 0) return this;
      if (other?.seed !== wanted) other = { seed: wanted, lab: { ...student.readFor(wanted), id: this.id } };
      return other.lab;
    },
  };
  return lab;
}

/** Sorted by name without `.sh`, so that solution.sh comes first. */
function readScripts(files: LabFiles, pattern: RegExp, values: Values, problems: Problem[]): Script[] {
  return Object.keys(files)
    .filter((path) => pattern.test(path))
    .sort((a, b) => (a.slice(0, -3) < b.slice(0, -3) ? -1 : 1))
    .flatMap((file) => {
      try {
        const steps = parseScript(filled(entryOf(files, file) as string, values));
        const beyond = steps[LIMITS.commands];
        if (beyond) throw new ScriptError(beyond.line, FIELDS.most(String(LIMITS.commands)));
        return { file, steps };
      } catch (error) {
        if (!(error instanceof ScriptError)) throw error;
        problems.push(problemIn(file, error.mistake, error.line));
        return [];
      }
    });
}

function readHandouts(
  file: LabFile,
  { files, source, values }: Pick<Lab, 'files' | 'source' | 'values'>,
  problems: Problem[],
): Lab['handouts'] {
  // One file may be handed out many times.
  const count = tally();
  return (file.files ?? []).flatMap((handout, at) => {
    const { from, machine, to, mode } = handout;
    const content = Object.hasOwn(files, from) ? filled(files[from] as string, values) : undefined;
    const note = (mistake: Mistake) => problems.push(source.problem(['files', at, 'from'], mistake));
    if (content === undefined) {
      note(unknown('file', from, Object.keys(files)));
      return [];
    }
    count(from, sizeOf(content));
    if (machine !== undefined && isBinary(content)) note(FILES.notText(from));
    if (machine === undefined && (to ?? mode) !== undefined) note(FILES.nowhere());
    return { ...handout, content };
  });
}
