import { EXAM_MINUTES, type ExamPlan, TASK_EDITION, TASK_SKILLS } from '../drills/tasks/code';
import { examSetLab } from '../drills/tasks/exam-set';
import type { Kind } from '../drills/tasks/kind';
import { builtInKinds } from '../drills/tasks/library';
import { TASK_DEMANDS } from '../drills/tasks/prove-task';
import { withOwnKinds } from '../drills/tasks/read-kind';
import { drawTask, pick } from '../drills/tasks/task';
import { taskLab } from '../drills/tasks/task-lab';
import { readLab } from '../lab/format/read-lab';
import type { Language } from '../text/translated';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { byFileName, forUser, oneOf, wholeNumber, yamlFiles } from './drill-options';
import { newLabId, writeLab } from './lab-author';
import { LANGUAGE, languageOf } from './language-option';
import { examProofs, printProofs, taskProofs } from './task-check';
import { chosenTools, TOOLS_OPTION } from './tools-option';

const TEXT = { type: 'string' } as const;
const FLAG = { type: 'boolean', default: false } as const;

const someOf = <Name extends string>(thing: string, words: string | undefined, known: readonly Name[]) =>
  words?.split(',').flatMap((word) => oneOf(thing, word, known) ?? []);

/** `quorate task`. */
export async function taskCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    json: FLAG,
    exam: FLAG,
    seed: TEXT,
    edition: TEXT,
    count: TEXT,
    skill: TEXT,
    kind: TEXT,
    kinds: TEXT,
    minutes: TEXT,
    only: TEXT,
    ...TOOLS_OPTION,
    ...LANGUAGE,
  });
  const [verb, ...names] = positionals;
  const language = languageOf(values.language);

  if (verb !== 'list' && verb !== 'new' && verb !== 'check')
    throw new CliError('task takes list, new or check; see quorate task --help');
  for (const option of ['tools', 'count', 'only'] as const)
    if (values[option] !== undefined && verb !== 'check') throw new CliError(`--${option} goes with task check`);
  if (values.minutes !== undefined && !values.exam) throw new CliError('--minutes goes with --exam');

  const named = [verb === 'new' ? [] : names, values.kind ?? []].flat();
  if (values.exam && named.length > 0) throw new CliError('an exam is drawn by --skill, not by kinds');

  const { least, usual, most } = EXAM_MINUTES;
  const plan: ExamPlan = {
    edition: wholeNumber('--edition', values.edition ?? String(TASK_EDITION), 1, TASK_EDITION),
    seed: wholeNumber('--seed', values.seed ?? '1'),
    minutes: wholeNumber('--minutes', values.minutes ?? String(usual), least, most),
    skills: someOf('skill', values.skill, TASK_SKILLS) ?? [],
  };

  try {
    const own = values.kinds === undefined ? {} : yamlFiles(values.kinds);
    const library = withOwnKinds(builtInKinds(plan.edition), own);
    const kinds = fittingKinds(library, named, plan);

    if (verb === 'list') {
      for (const kind of kinds) process.stdout.write(kindLine(kind, values.json, language));
      return 0;
    }

    if (verb === 'check') {
      const count = wholeNumber('--count', values.count ?? '1', 1);
      const options = { tools: chosenTools(values), only: someOf('demand', values.only, TASK_DEMANDS) };
      const proofs = values.exam ? examProofs(library, plan, count, options) : taskProofs(kinds, plan, count, options);
      return await printProofs(proofs, values.json);
    }

    const [folder, extra] = names;
    if (folder === undefined || extra !== undefined) throw new CliError('task new takes one folder');
    if (values.seed === undefined) throw new CliError('task new needs --seed N');

    const id = newLabId(folder);
    const files = values.exam
      ? examSetLab({ ...plan, ...(values.kinds && { kinds: byFileName(own) }) }, id)
      : taskLab(drawTask(pick(plan.seed, 'kind', kinds), plan.seed), id);
    // A kind's conditions are compiled only as part of a lab.
    readLab(id, files);
    writeLab(folder, files);
    return 0;
  } catch (error) {
    throw forUser(error, language);
  }
}

function fittingKinds(library: readonly Kind[], named: readonly string[], { skills }: ExamPlan): Kind[] {
  const ids = library.map(({ id }) => id);
  for (const name of named) oneOf('kind', name, ids);

  const kinds = library
    .filter(({ id }) => named.length === 0 || named.includes(id))
    .filter(({ skill }) => skills.length === 0 || skills.includes(skill));
  if (kinds.length === 0) throw new CliError('no kind fits these options; quorate task list shows the kinds');

  return kinds.sort((x, y) => TASK_SKILLS.indexOf(x.skill) - TASK_SKILLS.indexOf(y.skill));
}

function kindLine(kind: Kind, isJson: boolean, language: Language): string {
  const { id, skill, minutes, title, bases } = kind;
  const requirements = kind.requirements.map((requirement) => requirement.id);

  if (isJson) return `${JSON.stringify({ id, skill, minutes, title, bases, requirements })}\n`;
  return `${id.padEnd(20)} ${skill.padEnd(11)} ${String(minutes).padStart(2)} min  ${title[language]}\n`;
}
