import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { FILE_LIST, lmsPackage, STANDARDS } from '../lab/format/lms-package';
import { LabError } from '../lab/format/problem';
import { readLab } from '../lab/format/read-lab';
import { reviewLab } from '../lab/prover/check';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { locate } from './lab';
import { labCatalogue } from './labs';
import { PAGE } from './serve';

/** `quorate package`: a lab and the page as a zip for an LMS. */
export async function packageCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, { output: { type: 'string', short: 'o' } });
  const [named, name, extra] = positionals;
  const standard = STANDARDS.find((each) => each === named);
  if (!standard || name === undefined || extra !== undefined)
    throw new CliError('package takes scorm or cmi5, and one lab');
  if (!existsSync(join(PAGE, FILE_LIST))) throw new CliError('the page has not been built: npm run build');
  try {
    const course = labCatalogue();
    const files = await locate(name, course).read();
    const problems = await reviewLab(files, { find: (id) => course.lab(id) });
    if (problems.length > 0) throw new LabError(problems);
    const lab = readLab(null, files);
    const path = values.output ?? `${lab.id}-${standard}.zip`;
    await writeFile(path, await lmsPackage(standard, lab, (file) => readFile(join(PAGE, file))));
    process.stdout.write(`${path}\n`);
    return 0;
  } catch (error) {
    if (error instanceof Error && 'syscall' in error) throw new CliError(error.message);
    if (!(error instanceof LabError)) throw error;
    process.stderr.write(`${error.message}\n`);
    return 1;
  }
}
