import { existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { exerciseWarnings } from '../authoring/explicit/open-questions';
import { bringsItsAnswers } from '../drills/lab-files';
import { recover } from '../kernel/expected-errors';
import { toolsParameter } from '../kernel/tool-set';
import { bytesOf, type LabFiles } from '../lab/format/files';
import { labJsonSchema } from '../lab/format/json-schema';
import type { Lab } from '../lab/format/model';
import { LINK_LENGTH_MAX, packLink, packZip, SAFE_LINK_LENGTH, unpackZip } from '../lab/format/pack';
import { LabError, problemText } from '../lab/format/problem';
import { labKey, readLab } from '../lab/format/read-lab';
import { studentEdition } from '../lab/format/student-edition';
import { TEMPLATES } from '../lab/format/templates';
import { reviewLab } from '../lab/prover/check';
import type { Language } from '../text/translated';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { labCatalogue, readLabFiles } from './labs';
import { LANGUAGE, languageOf } from './language-option';
import { LISTENING, servePage } from './page-server';
import { refuseSecretExam } from './secret-exam';
import { chosenTools, TOOLS_OPTION } from './tools-option';
import { writeOutput } from './write-output';

/** `quorate lab new|pack|serve`: for authors with an editor of their own. */

function onlyFolder(verb: string, [folder, extra]: readonly string[]): string {
  if (folder === undefined || extra !== undefined) throw new CliError(`lab ${verb} takes one folder`);
  return folder;
}

/** The leading dot keeps it out of a packed lab. */
const SCHEMA = '.lab.schema.json';

export function newLab(args: readonly string[]): number {
  const { values, positionals } = parseArguments(args, {
    template: { type: 'string', default: 'promises' },
    ...LANGUAGE,
  });
  const folder = onlyFolder('new', positionals);
  const template = TEMPLATES.find(({ name }) => name === values.template);
  if (!template)
    throw new CliError(
      `there is no template "${values.template}"; there are: ${TEMPLATES.map(({ name }) => name).join(', ')}`,
    );
  const files = template.files(newLabId(folder));
  writeLab(folder, {
    ...files,
    'lab.yaml': `# yaml-language-server: $schema=${SCHEMA}\n${files['lab.yaml']}`,
    [SCHEMA]: JSON.stringify(labJsonSchema(languageOf(values.language))),
  });
  return 0;
}

/** The id of the lab that is to be written into a folder. */
export function newLabId(folder: string): string {
  const id = basename(resolve(folder));
  if (!/^[a-z0-9-]+$/.test(id))
    throw new CliError(`a lab's folder is named with lower-case letters, digits and hyphens, not "${id}"`);
  if (existsSync(folder) && readdirSync(folder).length > 0) throw new CliError(`${folder} isn't empty`);
  return id;
}

export function writeLab(folder: string, files: LabFiles): void {
  for (const [name, content] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeOutput(path, bytesOf(content));
    process.stdout.write(`${path}\n`);
  }
  process.stdout.write(`Prove it with: quorate lab check ${folder.includes('/') ? folder : `./${folder}`}\n`);
}

export async function packLab(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    output: { type: 'string', short: 'o' },
    link: { type: 'string' },
    ...TOOLS_OPTION,
    'student-edition': { type: 'boolean', default: true },
    ...LANGUAGE,
  });
  const [folder, language] = [onlyFolder('pack', positionals), languageOf(values.language)];
  const { link, output } = values;
  const tools = chosenTools(values);
  if (tools !== undefined && link === undefined)
    throw new CliError('--tools goes with --link; a zip takes tools: in lab.yaml');
  if (link !== undefined && !/^(https?|file):\/\//.test(link))
    throw new CliError(`--link takes the address of the students' page, not "${link}"`);
  try {
    const full = readLabFiles(folder);
    if (values['student-edition'] || link !== undefined) refuseSecretExam(full);

    // The page that opens the lab only has the course's labs.
    const problems = await reviewLab(full, { find: (id) => labCatalogue().lab(id) });
    if (problems.length > 0) throw new LabError(problems);
    warnOfQuestions(full, language);

    const files = values['student-edition'] ? studentEdition(full) : full;
    if (link === undefined || output !== undefined) {
      const path = output ?? `${readLab(null, files).id}${values['student-edition'] ? '-student' : ''}.zip`;
      if (values['student-edition']) refuseOwnCopy(path);
      writeOutput(path, packZip(files));
      process.stdout.write(`${path}: ${labKey(files)}\n`);
    }
    if (link !== undefined) {
      const address = `${link.replace(/#.*/, '')}#${packLink(files)}${toolsParameter(tools)}`;
      if (address.length > LINK_LENGTH_MAX)
        throw new CliError(
          `the link would have ${address.length} characters, and browsers open at most ${LINK_LENGTH_MAX}: hand out a zip instead`,
        );
      process.stdout.write(`${address}\n`);
      if (address.length > SAFE_LINK_LENGTH)
        process.stderr.write(`The link has ${address.length} characters and may be cut on its way: a zip is safer.\n`);
    }

    // Only on a terminal, because scripts may take all of the output for the link.
    if (process.stderr.isTTY) process.stderr.write(editionNote(readLab(null, files)));
    return 0;
  } catch (error) {
    complain(error, language);
    return 1;
  }
}

/** An author may have kept a lab only as the zip that an earlier `lab pack -o` wrote. */
function refuseOwnCopy(path: string): void {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return;

  const hasSolution = recover(LabError, false, () => 'solution.sh' in unpackZip(readFileSync(path)));
  if (hasSolution)
    throw new CliError(
      `${path} has a lab's solutions, and the new zip would not. Delete it, name another file, or add --no-student-edition`,
    );
}

/** Packs the folder again for each request, so that a reload shows the saved files or their errors. */
export function serveLab(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, { ...LISTENING, ...LANGUAGE });
  const [folder, language] = [onlyFolder('serve', positionals), languageOf(values.language)];
  if (!existsSync(folder.endsWith('.zip') ? folder : join(folder, 'lab.yaml')))
    throw new CliError(`${folder} has no lab.yaml`);
  return servePage({ ...values, language }, '#laburl=lab.zip', (url) => {
    try {
      return url === '/lab.zip' && existsSync(folder) ? packZip(readLabFiles(folder)) : null;
    } catch (error) {
      complain(error, language);
      return null;
    }
  });
}

function editionNote({ isStudentEdition, files }: Lab): string {
  if (!isStudentEdition) return "It contains the solutions. Don't give it to students.\n";

  return bringsItsAnswers(files)
    ? "A drill's cure or a task's solution can be found in it. For a grade, give an exam on a class server.\n"
    : 'It has no solutions. For a copy of your own, add --no-student-edition.\n';
}

export function warnOfQuestions(files: LabFiles, language: Language): void {
  for (const problem of exerciseWarnings(files)) process.stderr.write(`  warn ${problemText(problem, language)}\n`);
}

function complain(error: unknown, language: Language): void {
  if (!(error instanceof LabError)) throw error;
  for (const problem of error.problems) process.stderr.write(`${problemText(problem, language)}\n`);
}
