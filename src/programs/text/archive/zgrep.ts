import { textInput } from '../../../shell/bound';
import type { Program } from '../../../shell/process';
import { failWith } from '../../kit/errors';
import { program, programName } from '../../kit/program';
import { digitContext, GREP_OPTIONS, GREP_USAGE, type GrepOptions } from '../../system/coreutils/grep';
import { readUncompressed } from './uncompressed';

/** grep sees only a pipe, so it can't be told to walk directories. */
const UNSUPPORTED = ['recursive', 'follow', 'directories', 'include', 'exclude', 'excludeDir', 'zeroData', 'zeroName'];

const HELP = `Usage: zgrep [OPTION]... [-e] PATTERN [FILE]...
Search files like grep, and uncompress those that gzip has compressed. It takes most options of grep, but not -r.
`;

/** Spells a parsed option again, for grep. */
function wordsOf({ key, value }: GrepOptions['given'][number]): string[] {
  const option = GREP_OPTIONS.find((each) => each.key === key);
  if (option?.short) return [`-${option.short.charAt(0)}`, ...(value === null ? [] : [value])];
  return [`--${option?.long?.[0]}${value === null ? '' : `=${value}`}`];
}

/** zgrep, zegrep and zfgrep: each file goes through a grep of its own. */
export const zgrep = (...presets: readonly string[]): Program =>
  program(
    (process) => ({
      options: GREP_OPTIONS,
      name: 'grep',
      usage: GREP_USAGE,
      status: 2,
      answers: { help: HELP, version: `${programName(process)} (gzip) 1.12\n` },
      argv: digitContext(process.argv),
    }),
    async (process, options) => {
      const unsupported = options.given.find(({ key }) => UNSUPPORTED.includes(key));
      if (unsupported) return failWith(process, `/usr/bin/zgrep: ${wordsOf(unsupported)[0]}: option not supported`, 2);

      const operands = [...options.operands];
      const words = [...presets, ...options.given.flatMap(wordsOf)];
      if (!options.has('regexp') && !options.has('file')) {
        const pattern = operands.shift();
        if (pattern === undefined)
          return failWith(process, "/usr/bin/zgrep: missing pattern; try `/usr/bin/zgrep --help' for help", 2);
        words.push('-e', pattern);
      }

      const statuses: number[] = [];
      for (const file of operands.length > 0 ? operands : ['-']) {
        const text = await readUncompressed(process, file);
        const naming = [...(operands.length > 1 ? ['-H'] : []), ...(file === '-' ? [] : [`--label=${file}`])];
        const status = await process.run(['grep', ...naming, ...words], { stdin: textInput(process, text ?? '') });
        statuses.push(text === undefined ? 2 : status);
      }
      return statuses.some((status) => status > 1) ? Math.max(...statuses) : Math.min(...statuses);
    },
  );
