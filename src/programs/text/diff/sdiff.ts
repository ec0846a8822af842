import manualPage from '../../../../content/man/commands/sdiff.txt?raw';
import { helpFrom } from '../../kit/help';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';

const HINT = "sdiff: Try 'sdiff --help' for more information.\n";
const HELP = helpFrom(manualPage, 'Usage: sdiff [OPTION]... FILE1 FILE2');

/** sdiff: diff side by side. Merging by hand (`-o`) it leaves to an editor. */
export const sdiff = program(
  {
    options: optionList(
      '-i, --ignore-case',
      '-E, --ignore-tab-expansion',
      '-Z, --ignore-trailing-space',
      '-b, --ignore-space-change',
      'all: -W, --ignore-all-space',
      '-B, --ignore-blank-lines',
      '-I, --ignore-matching-lines=RE',
      '--strip-trailing-cr',
      '-a, --text',
      '-w, --width=NUM',
      '-l, --left-column',
      '-s, --suppress-common-lines',
      '-t, --expand-tabs',
      '-d, --minimal',
      '-v, --version',
      '--help',
    ),
    usage: HINT,
    status: 2,
    answers: { help: HELP, version: 'sdiff (GNU diffutils) 3.7\n' },
  },
  async (process, given) => {
    const [old, recent, extra] = given.operands;
    if (old === undefined || recent === undefined || extra !== undefined) {
      const message = extra === undefined ? `missing operand after '${old ?? 'sdiff'}'` : `extra operand '${extra}'`;
      await process.stderr.write(`sdiff: ${message}\n${HINT}`);
      return 2;
    }
    // Read by computed key: *
    const words = given.given.map(({ key, value }) => {
      const name = key === 'all' ? 'ignore-all-space' : key;
      return value === null ? `--${name}` : `--${name}=${value}`;
    });
    return process.run(['diff', '--side-by-side', ...words, '--', old, recent]);
  },
);
