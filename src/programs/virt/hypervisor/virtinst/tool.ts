import type { Process, Program } from '../../../../shell/process';
import { argparse } from '../../../kit/dialects';
import { optionList, type ParsedArgs } from '../../../kit/options';
import { LibvirtError } from '../libvirt/errors';
import { optionHelp, virtTool } from '../tool';

const COMMON = [
  '--connect URI  The hypervisor',
  '-q, --quiet  Say only what goes wrong',
  '-d, --debug',
  '--version  Show the version',
  '-h, --help  Show this',
];

/** virt-install or virt-clone. */
export function virtinstTool(
  synopsis: string,
  own: readonly string[],
  run: (process: Process, given: ParsedArgs) => Promise<void>,
): Program {
  const [lines, usage] = [[...own, ...COMMON], `usage: ${synopsis}\n`];
  const answers = { version: '4.1.0\n', help: `${usage}\noptions:\n${optionHelp(lines)}` };
  return virtTool(
    { options: optionList(...lines), dialect: argparse, usage, answers },
    (reason) => `ERROR    ${reason}`,
    async (process, given) => {
      if (given.operands.length > 0) {
        await process.stderr.write(
          argparse.complaint(
            synopsis.split(' ')[0] ?? '',
            `unrecognized arguments: ${given.operands.join(' ')}`,
            usage,
          ),
        );
        process.exit(argparse.status);
      }
      await process.sleep(700);
      await run(process, given);
    },
  );
}

export const warn = (process: Process, text: string): Promise<void> => process.stderr.write(`WARNING  ${text}\n`);

/** A progress meter at its end. */
export const meter = (title: string, end = '    '): string => `\r${title.padEnd(59)} |    0 B  00:00 ${end}\n`;

/** The parts of an option such as `--disk a.img,bus=scsi`; one without a name is the first of those that are `known`. Throws LibvirtError. */
export function subOptions<const Name extends string>(
  option: string,
  text: string | undefined,
  ...known: Name[]
): { [Key in Name]?: string } {
  const entries = (text?.split(',') ?? [])
    .filter(Boolean)
    .map((part, at) => (at === 0 && !part.includes('=') ? [known[0], part] : part.split(/=(.*)/s, 2)));
  const unknown = entries.filter(([name]) => !known.includes(name as Name));
  if (unknown.length > 0)
    throw new LibvirtError(`Unknown --${option} options: [${unknown.map(([name]) => `'${name}'`).join(', ')}]`);
  return Object.fromEntries(entries);
}

export const isYes = (text = ''): boolean => /^(on|yes|y|true|1)$/.test(text);
