import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type Submission, submissionsInFile, submissionsInText } from '../../classroom/roster/submissions';
import { CODE_MARK } from '../../engine/class/code-text';
import { isLitter } from '../../lab/format/files';
import { CliError } from '../cli-error';
import { expandWildcards } from '../wildcards';

/** The results in the arguments: codes, files, folders, or `-` for standard input. Throws CliError. */
export async function readSubmissions(names: readonly string[]): Promise<Submission[]> {
  const found: Submission[] = [];
  for (const [at, name] of names.entries()) {
    try {
      if (name.includes(CODE_MARK) && !/\.(json|txt)$/.test(name))
        found.push(...submissionsInText(`code ${at + 1}`, name));
      else if (name === '-') found.push(...(await submissionsInFile('stdin', new Blob([readFileSync(0)]))));
      else
        for (const path of expandWildcards([name]).flatMap(filesAt))
          found.push(...(await submissionsInFile(path, new Blob([readFileSync(path)]))));
    } catch (error) {
      if (!(error instanceof Error && 'syscall' in error)) throw error;
      throw new CliError(`can't read ${name}: ${error.message}`);
    }
  }
  return found;
}

export function filesAt(path: string): string[] {
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path)
    .filter((name) => !isLitter(name))
    .sort()
    .flatMap((name) => filesAt(join(path, name)));
}
