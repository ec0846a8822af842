import { FileError, lookup, makeDirectory } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { absolute, changing, complain, missingOperand, quoted, shellQuoted } from './common';
import { restoreLabels } from './contexts';
import { applyMode } from './modes';

export const mkdir = program(
  gnu(optionList('-p, --parents', '-m, --mode=VALUE', '-v, --verbose', 'relabel: -Z')),
  async (process, options) => {
    if (options.operands.length === 0) return missingOperand(process);
    const expression = options.value('mode');
    const mode = expression === undefined ? undefined : applyMode(expression, 0o777, true, process.umask);
    if (expression !== undefined && mode === undefined) return complain(process, `invalid mode ${quoted(expression)}`);
    let status = 0;
    for (const operand of options.operands) {
      try {
        const made = options.has('parents') ? missingParents(process, operand) : [operand];
        process.transact((_, machine) =>
          makeDirectory(machine, absolute(process, operand), {
            ...changing(process),
            ...(mode === undefined ? {} : { mode }),
            parents: options.has('parents'),
          }),
        );
        if (options.has('relabel') && made[0]) restoreLabels(process, absolute(process, made[0]));
        for (const each of options.has('verbose') ? made : []) {
          await process.stdout.write(`mkdir: created directory ${shellQuoted(each)}\n`);
        }
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        await complain(process, `cannot create directory ${quoted(operand)}: ${error.text}`);
        status = 1;
      }
    }
    return status;
  },
);

/** The path and those above it that don't exist, the topmost first. */
function missingParents(process: Process, path: string): string[] {
  const missing: string[] = [];
  for (let at = path.replace(/\/+$/, ''); at !== '' && !lookup(process.machine, absolute(process, at));) {
    missing.unshift(at);
    at = at.includes('/') ? at.slice(0, at.lastIndexOf('/')) : '';
  }
  return missing;
}
