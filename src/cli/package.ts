import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { FILE_LIST, lmsPackage, STANDARDS } from '../classroom/lms-package';
import { LabError } from '../lab/format/problem';
import { readLab } from '../lab/format/read-lab';
import { studentEdition } from '../lab/format/student-edition';
import { reviewLab } from '../lab/prover/check';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { warnOfQuestions } from './lab-author';
import { labCatalogue } from './labs';
import { locate } from './locate-lab';
import { PAGE } from './page-server';
import { refuseSecretExam } from './secret-exam';
import { chosenTools, TOOLS_OPTION } from './tools-option';
import { writeOutput } from './write-output';

/** `quorate package`: a lab and the page as a zip for an LMS. */
export async function packageCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    ...TOOLS_OPTION,
    output: { type: 'string', short: 'o' },
    'student-edition': { type: 'boolean', default: true },
  });
  const [named, name, extra] = positionals;
  const standard = STANDARDS.find((each) => each === named);
  if (!standard || name === undefined || extra !== undefined)
    throw new CliError('package takes scorm or cmi5, and one lab');
  const tools = chosenTools(values);
  try {
    const course = labCatalogue();
    const files = await locate(name, course).read();
    refuseSecretExam(files);
    if (!existsSync(join(PAGE, FILE_LIST))) throw new CliError('the page has not been built: npm run build');

    const problems = await reviewLab(files, { find: (id) => course.lab(id) });
    if (problems.length > 0) throw new LabError(problems);
    warnOfQuestions(files, 'en');

    const lab = readLab(null, values['student-edition'] ? studentEdition(files) : files);
    const path = values.output ?? `${lab.id}-${standard}.zip`;
    const zip = await lmsPackage(standard, { ...lab, tools: lab.tools ?? tools }, (file) => readFile(join(PAGE, file)));
    writeOutput(path, zip);
    process.stdout.write(`${path}\n`);
    process.stderr.write(
      `The LMS must allow uploads of ${Math.ceil(zip.length / 1e6)} MB; PHP's default limit is 2 MB.\n`,
    );
    if (!lab.isStudentEdition) process.stderr.write('It contains the solutions, which students can read.\n');
    return 0;
  } catch (error) {
    if (error instanceof Error && 'syscall' in error) throw new CliError(error.message);
    if (!(error instanceof LabError)) throw error;
    process.stderr.write(`${error.message}\n`);
    return 1;
  }
}
