import { FileError } from '../../../machine/files';
import { boundProcess } from '../../../shell/bound';
import { openOutput } from '../../../shell/openpath';
import type { Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { readCall } from '../../kit/program';
import { withOptions } from '../../options';
import { explain, findCommand, runWrapped } from './run';

export const env: Program = (process) =>
  withOptions(
    process,
    optionList('ignore: -i, --ignore-environment', '-0, --null', '-u, --unset=VALUE', '-C, --chdir=VALUE'),
    async (options) => {
      const operands = [...options.operands];
      const empty = options.has('ignore') || operands[0] === '-';
      if (operands[0] === '-') operands.shift();
      const variables: Record<string, string> = empty ? {} : { ...process.env };
      for (const name of options.values('unset')) delete variables[name];
      while (operands[0]?.includes('=')) {
        const text = operands.shift() as string;
        variables[text.slice(0, text.indexOf('='))] = text.slice(text.indexOf('=') + 1);
      }
      if (operands.length === 0) {
        const end = options.has('null') ? '\0' : '\n';
        for (const [name, value] of Object.entries(variables)) await process.stdout.write(`${name}=${value}${end}`);
        return 0;
      }
      const problem = await explain(process, operands[0] ?? '');
      if (problem !== null) return problem;
      const cwd = options.value('chdir');
      return process.run(operands, { env: variables, ...(cwd ? { cwd } : {}) });
    },
    { status: 125, stopAtOperand: true },
  );

export const nohup: Program = async (process) => {
  const argv = process.argv.slice(1);
  if (argv[0] === '--') argv.shift();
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
};

export const nice: Program = async (process) => {
  const argv = process.argv.slice(1);
  if (/^-n$|^--adjustment$/.test(argv[0] ?? '')) argv.splice(0, 2);
  else if (/^-n?-?\d+$|^--adjustment=/.test(argv[0] ?? '')) argv.shift();
  if (argv.length === 0) {
    await process.stdout.write('0\n');
    return 0;
  }
  return runWrapped(process, argv);
};

export const setsid: Program = async (process) => {
  const argv = process.argv.slice(1).filter((word, index) => index > 0 || !/^-[cfw]+$/.test(word));
  if (argv.length === 0) {
    await process.stderr.write("setsid: no command specified\nTry 'setsid --help' for more information.\n");
    return 1;
  }
  const bound = boundProcess(process);
  const child = bound.running.table.spawn(bound.running, argv, { tty: null, group: 'new' });
  if (child.kind === 'failed') {
    await process.stderr.write(`setsid: failed to execute ${argv[0]}: No such file or directory\n`);
    return child.status;
  }
  return bound.waitFor(child.process);
};

export const which: Program = async (process) => {
  const options = await readCall(process, {
    options: optionList(
      '-a, --all',
      'skip: --skip-alias, --skip-dot, --skip-tilde, --skip-functions, --show-dot, --tty-only',
    ),
    status: 255,
  });
  if (typeof options === 'number') return options;
  let status = 0;
  for (const name of options.operands) {
    const found = findCommand(process, name);
    if (found.kind === 'program' || found.kind === 'script') await process.stdout.write(`${found.path}\n`);
    else {
      const where = name.includes('/') ? name.slice(0, name.lastIndexOf('/')) : (process.env.PATH ?? '');
      if (process.machine.distribution !== 'debian-12')
        await process.stderr.write(`/usr/bin/which: no ${name.slice(name.lastIndexOf('/') + 1)} in (${where})\n`);
      status++;
    }
  }
  return Math.min(status, 255);
};
