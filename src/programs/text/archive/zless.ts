import { textInput } from '../../../shell/bound';
import { failWith } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { readUncompressed } from './uncompressed';

// Read by computed key: N S i F X R
const options = optionList('-N', '-S', '-i', '-F', '-X', '-R', '--help', '--version');

const answers = {
  help: 'Usage: zless [OPTION]... [FILE]...\nShow files with less, and uncompress those that gzip has compressed.\n',
  version: 'zless (gzip) 1.12\n',
};

/** zless: less for compressed files. It shows several files as one text. */
export const zless = program({ options, answers }, async (process, { given, operands }) => {
  if (operands.length === 0 && process.stdin.isTerminal)
    return failWith(process, 'Missing filename ("less --help" for help)');

  const texts: string[] = [];
  for (const file of operands.length > 0 ? operands : ['-']) {
    const text = await readUncompressed(process, file);
    if (text !== undefined) texts.push(text);
  }
  if (texts.length === 0) return 1;

  return process.run(['less', ...given.map(({ key }) => `-${key}`)], { stdin: textInput(process, texts.join('')) });
});
