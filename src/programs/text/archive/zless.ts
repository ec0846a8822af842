import { textInput } from '../../../shell/bound';
import { failWith } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { readUncompressed } from './uncompressed';

// Read by computed key: N S i F X R
const options = optionList('-N', '-S', '-i', '-F', '-X', '-R', '--help', '--version');

/** These are passed on. */
const OPTIONS_OF_LESS = ['N', 'S', 'i', 'F', 'X', 'R'] as const;

const answers = {
  help: 'Usage: zless [OPTION]... [FILE]...\nShow files with less, and uncompress those that gzip has compressed.\n',
  version: 'zless (gzip) 1.12\n',
};

/** zless: less for compressed files. It shows several files as one text. */
export const zless = program({ options, answers }, async (process, given) => {
  const { operands } = given;
  if (operands.length === 0 && process.stdin.isTerminal)
    return failWith(process, 'Missing filename ("less --help" for help)');

  const texts: string[] = [];
  for (const file of operands.length > 0 ? operands : ['-']) {
    const text = await readUncompressed(process, file);
    if (text !== undefined) texts.push(text);
  }
  if (texts.length === 0) return 1;

  const flags = OPTIONS_OF_LESS.filter((key) => given.has(key)).map((key) => `-${key}`);
  return process.run(['less', ...flags], { stdin: textInput(process, texts.join('')) });
});
