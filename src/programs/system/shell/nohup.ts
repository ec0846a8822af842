import { FileError } from '../../../machine/files';
import { boundProcess } from '../../../shell/bound';
import { openOutput } from '../../../shell/openpath';
import type { Program } from '../../../shell/process';
import { withOptions } from '../../options';
import { explain, runWrapped } from './run';

export const nohup: Program = (process) =>
  withOptions(
    process,
    [],
    async ({ operands: argv }) => {
      if (argv.length === 0) {
        await process.stderr.write("nohup: missing operand\nTry 'nohup --help' for more information.\n");
        return 125;
      }
      const bound = boundProcess(process);
      bound.running.ignored.add('HUP');
      const typed = process.stdin.isTerminal;
      if (!process.stdout.isTerminal) {
        if (typed) await process.stderr.write('nohup: ignoring input\n');
        return runWrapped(process, argv);
      }
      try {
        const output = await openOutput(process, 'nohup.out', { append: true });
        await process.stderr.write(`nohup: ${typed ? 'ignoring input and ' : ''}appending output to 'nohup.out'\n`);
        const stderr = process.stderr.isTerminal ? output : process.stderr;
        const problem = await explain(process, argv[0] ?? '');
        if (problem !== null) return problem;
        return await process.run(argv, { stdout: output, stderr });
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        await process.stderr.write(`nohup: failed to open 'nohup.out': ${error.text}\n`);
        return 125;
      }
    },
    { status: 125, stopAtOperand: true },
  );
