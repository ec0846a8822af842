import { unescapeEcho } from '../../../shell/bash/escapes';
import type { Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { programName } from '../../kit/program';
import { withOptions } from '../../options';
import { complain } from './common';

export const yes: Program = async (process) => {
  const line = `${process.argv.slice(1).join(' ') || 'y'}\n`;
  const block = line.repeat(Math.max(1, Math.floor(4096 / line.length)));
  for (;;) {
    await process.stdout.write(block);
    await process.sleep(1);
  }
};

export const echo: Program = async (process) => {
  const words = process.argv.slice(1);
  let newline = true;
  let escapes = false;
  for (let flags = words[0]; flags !== undefined && /^-[neE]+$/.test(flags); flags = words[0]) {
    words.shift();
    newline &&= !flags.includes('n');
    for (const letter of flags.replace(/[-n]/g, '')) escapes = letter === 'e';
  }
  const text = words.join(' ');
  const decoded = escapes ? unescapeEcho(text, true) : { text, stop: false };
  await process.stdout.write(decoded.text + (newline && !decoded.stop ? '\n' : ''));
  return 0;
};

export const succeed: Program = async () => 0;
export const fail: Program = async () => 1;

export const basename: Program = (process) =>
  withOptions(process, optionList('-a, --multiple', '-s, --suffix=VALUE', '-z, --zero'), async (options) => {
    if (options.operands.length === 0) {
      await complain(process, 'missing operand');
      await process.stderr.write(`Try '${programName(process)} --help' for more information.\n`);
      return 1;
    }
    const multiple = options.has('multiple') || options.has('suffix');
    const suffix = options.value('suffix') ?? (multiple ? '' : (options.operands[1] ?? ''));
    for (const operand of multiple ? options.operands : options.operands.slice(0, 1)) {
      const name = operand.replace(/\/+$/, '').replace(/^.*\//, '') || (operand.startsWith('/') ? '/' : '');
      await process.stdout.write(
        `${suffix !== '' && name !== suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name}\n`,
      );
    }
    return 0;
  });

export const dirname: Program = (process) =>
  withOptions(process, optionList('-z, --zero'), async (options) => {
    if (options.operands.length === 0) {
      await complain(process, 'missing operand');
      await process.stderr.write(`Try '${programName(process)} --help' for more information.\n`);
      return 1;
    }
    for (const operand of options.operands) {
      const trimmed = operand.replace(/\/+$/, '');
      const at = trimmed.lastIndexOf('/');
      const directory =
        at < 0
          ? trimmed === '' && operand.startsWith('/')
            ? '/'
            : '.'
          : trimmed.slice(0, at).replace(/\/+$/, '') || '/';
      await process.stdout.write(`${directory}\n`);
    }
    return 0;
  });
