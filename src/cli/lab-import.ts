import { existsSync, readdirSync, readFileSync, renameSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { EXERCISE_FILE } from '../authoring/explicit/model';
import { openQuestions, planNotes } from '../authoring/explicit/open-questions';
import { readExplicit } from '../authoring/explicit/read';
import { importExercise } from '../authoring/import/import-exercise';
import { uniqueId } from '../authoring/lab-yaml';
import { progressText } from '../authoring/messages';
import { withFormatOf } from '../authoring/stated-format';
import { entryOf } from '../kernel/records';
import { contentOf, type LabFiles, tally } from '../lab/format/files';
import { LabError, problemText } from '../lab/format/problem';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { newLabId, writeLab } from './lab-author';
import { labMessages } from './lab-messages';
import { labCatalogue } from './labs';
import { LANGUAGE, languageOf } from './language-option';

/** The pictures that a text shows from its own folder. */
function picturesOf(text: string, folder: string, count: ReturnType<typeof tally>): LabFiles {
  const names = [...text.matchAll(/!\[[^\]]*\]\((?:\.\/)?([\w/ .-]+\.(?:png|jpe?g|gif|webp))\)/gi)].map(
    ([, name = '']) => name,
  );
  const found = [...new Set(names)].filter((name) => !/^\/|\.\./.test(name) && existsSync(join(folder, name)));
  for (const name of found) count(name, statSync(join(folder, name)).size);
  return Object.fromEntries(found.map((name) => [name, contentOf(name, readFileSync(join(folder, name)))]));
}

/** What `--world` names: a description's file, or a start world. */
function startOf(world: string | undefined, count: ReturnType<typeof tally>) {
  if (world === undefined || !/\.ya?ml$/i.test(world)) return { world };
  count(world, statSync(world).size);
  return { site: { file: world, text: contentOf('lab.yaml', readFileSync(world)) } };
}

function nodesOf(list: string | undefined): string[] | undefined {
  if (list === undefined) return undefined;
  if (/^[a-z][a-z\d-]*(,[a-z][a-z\d-]*)*$/.test(list)) return [...new Set(list.split(','))];
  throw new CliError('--nodes takes names in lower case with commas between them, such as web1,web2');
}

/** The author may have edited what an earlier import wrote. A name that ends in `~` is no part of a lab. */
function backUpOutdated(folder: string, files: LabFiles): string[] {
  const right = existsSync(join(folder, 'right')) ? readdirSync(join(folder, 'right')) : [];
  const accepted = right.filter((name) => /^\d+\.sh$/.test(name)).map((name) => `right/${name}`);

  return [...new Set([...Object.keys(files), 'before.sh', ...accepted])].flatMap((name) => {
    const path = join(folder, name);
    if (!existsSync(path) || readFileSync(path, 'utf8') === entryOf(files, name)) return [];

    let count = 1;
    while (existsSync(`${path}.~${count}~`)) count++;

    const backup = `${path}.~${count}~`;
    renameSync(path, backup);
    return backup;
  });
}

function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
}

/** `quorate lab import`. */
export async function importLab(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    output: { type: 'string', short: 'o' },
    world: { type: 'string' },
    nodes: { type: 'string' },
    tasks: { type: 'boolean', default: false },
    ...LANGUAGE,
  });
  const [file, extra] = positionals;
  if (file === undefined || extra !== undefined) throw new CliError('lab import takes one file');
  const language = languageOf(values.language);
  const folder = values.output ?? uniqueId(basename(file, extname(file)), []);
  const isRebuild = resolve(file) === resolve(folder, EXERCISE_FILE) && existsSync(join(folder, 'lab.yaml'));
  const id = isRebuild ? basename(resolve(folder)) : newLabId(folder);
  const print = (line: string) => process.stdout.write(`${line}\n`);

  try {
    const count = tally();
    count(file, statSync(file).size);
    // Read as a lab's text, whatever its ending.
    const text = contentOf(`${basename(file, extname(file))}.md`, readFileSync(file));
    const pictures = picturesOf(text, dirname(file), count);
    const find = (other: string) => labCatalogue().lab(other);
    const t = labMessages[language];
    const imported = await importExercise(
      { file, text },
      {
        id,
        find,
        ...startOf(values.world, count),
        nodes: nodesOf(values.nodes),
        asTasks: values.tasks,
        onSite: (description) => print(`${t.machines}\n${description.trimEnd().replace(/^/gm, '  ')}`),
        onProgress: (progress) => showProgress(progressText(progress)[language]),
      },
    ).finally(() => showProgress(''));
    const { world, assumptions, problems, notes } = imported;
    const earlier: LabFiles = isRebuild ? { 'lab.yaml': readFileSync(join(folder, 'lab.yaml'), 'utf8') } : {};
    const files = withFormatOf(earlier, imported.files);

    if (world) print(t.startsIn(world));
    if (assumptions.length > 0) print([t.assumed, ...assumptions.map((each) => each[language])].join('\n  '));
    for (const problem of problems) print(`  FAIL ${problemText(problem, language)}`);
    for (const note of notes) print(`  note ${problemText(note, language)}`);

    const explicit = join(folder, EXERCISE_FILE);
    const exercise = readExplicit(files[EXERCISE_FILE] ?? '');
    const { invented, nodes = [] } = exercise.settings;
    if (invented) print(`  note ${t.doubtedNodes(nodes.join(','))}`);
    for (const note of planNotes(exercise, explicit)) print(`  note ${problemText(note, language)}`);

    const questions = openQuestions(exercise, explicit);
    for (const question of questions) print(`  warn ${problemText(question, language)}`);
    if (questions.length > 0) print(t.answerQuestions(`quorate lab import ${explicit} --output ${folder}`));

    for (const backup of isRebuild ? backUpOutdated(folder, files) : []) print(t.backedUp(backup));
    writeLab(folder, { ...files, ...pictures });
    return problems.length > 0 ? 1 : 0;
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    throw new CliError(error.problems.map((problem) => problemText(problem, language)).join('\n'));
  }
}
