import { FIELDS, unknown } from '../../lab/format/mistakes';
import { LabError, type Problem, problemIn } from '../../lab/format/problem';
import { shapedBy } from '../../lab/format/reading/shape';
import { Source } from '../../lab/format/reading/source';
import { PLACEHOLDER } from '../../lab/format/variables';
import { DIRECTIVES } from '../../simulation/scripts/script';
import { scriptMistake } from '../read-cause';
import { fill } from '../steps';
import { type Kind, kindSchema } from './kind';
import { kindIdOf } from './library';
import { KINDS } from './mistakes';
import { allOf, drawTask, siteOfTask, type Task } from './task';

const REQUIRED = ['request', 'explanation', 'checks', 'solutions', 'mistake'] as const;
const SCRIPTS: readonly PropertyKey[] = ['setup', 'prepare', 'solutions', 'mistake', 'after'];

/** Reads a kind's file. Throws LabError. */
export function readKind(file: string, text: string): Kind {
  try {
    const source = new Source(text);
    const kind = { ...shapedBy(kindSchema, source.value, source), id: kindIdOf(file) };
    if (!/^[a-z0-9-]{1,60}$/.test(kind.id)) throw new LabError([source.problem([], KINDS.name(kind.id))]);

    const tasks = kind.requirements.flatMap((requirement) =>
      (requirement.onBase ? kind.bases : [undefined]).map((base) => ({ ...drawTask(kind, 1, base), requirement })),
    );
    for (const task of tasks) {
      const problems = problemsOf(task, source);
      if (problems.length > 0) throw new LabError(problems);
    }
    return kind;
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    throw new LabError(error.problems.map((problem) => ({ ...problem, file })));
  }
}

function problemsOf(task: Task, source: Source): Problem[] {
  const { kind, requirement } = task;
  const at = kind.requirements.indexOf(requirement);
  const missing = REQUIRED.filter((field) => allOf(task, field).length === 0);
  const problems = missing.map((field) => source.problem(['requirements', at], KINDS.lacks(field)));
  if (kind.requirements.findIndex(({ id }) => id === requirement.id) < at)
    problems.push(source.problem(['requirements', at, 'id'], FIELDS.sameId(requirement.id)));

  const site = siteOfTask(task);
  const names = [...site.values.keys(), 'node', 'service'];
  const machines = [...site.nodes, ...(kind.machines ?? []).map((role) => site.values.get(role))];
  const named = [...site.values].flatMap(([name, value]) => (machines.includes(value) ? name : []));
  const roles = [...named, 'nodes', 'others', 'client', 'store', 'host', ...DIRECTIVES];

  source.mapTexts((value, path) => {
    if (path[0] === 'requirements' && path[1] !== at) return;
    if (path[2] === 'onBase' && path[3] !== task.base) return;

    for (const [, name = ''] of value.matchAll(PLACEHOLDER))
      if (!names.includes(name)) problems.push(source.problem(path, unknown('variable', name, names)));

    const isScript = !path.includes('values') && path.some((key) => SCRIPTS.includes(key));
    const mistake = isScript && scriptMistake(fill(value, site, site.nodes[0]), roles);
    if (mistake) problems.push(source.problem(path, mistake));
  });
  return problems;
}

/** A library with an instructor's kinds, given as the texts of their files by path. Throws LabError. */
export function withOwnKinds(library: readonly Kind[], files: Readonly<Record<string, string>>): Kind[] {
  const all = [...library];
  for (const [path, text] of Object.entries(files)) {
    const kind = readKind(path, text);
    if (all.some(({ id }) => id === kind.id)) throw new LabError([problemIn(path, KINDS.taken(kind.id))]);
    all.push({ ...kind, isOwn: true });
  }
  return all;
}
