import type { Process } from '../../../shell/process';
import { type Dialect, UsageError } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import type { FenceFacts } from './facts';
import { type AgentLog, FenceError } from './log';
import { isNo, isYes, type Settings } from './settings';

/** Python's getopt. */
const python: Dialect = {
  names: 'unique',
  status: 1,
  complaint: (_program, said) => said,
  say: ({ kind, option }) => {
    switch (kind) {
      case 'missing':
        return `option ${option} requires argument`;
      case 'ambiguous':
        return `option ${option} not a unique prefix`;
      case 'unwanted':
        return `option ${option} must not have an argument`;
      default:
        return `option ${option} not recognized`;
    }
  },
};

/** Words behind the name, or, without any, lines `name=value` on standard input. */
export async function readOptions(process: Process, facts: FenceFacts, log: AgentLog): Promise<Settings> {
  return process.argv.length > 1 ? fromWords(process, facts, log) : fromInput(process, facts, log);
}

async function fromWords(process: Process, facts: FenceFacts, log: AgentLog): Promise<Settings> {
  try {
    const { operands, given } = await readCommandLine(process, {
      options: facts.options,
      dialect: python,
      exitOnError: false,
    });
    if (operands.length > 0) {
      const list = operands.map((word) => `'${word}'`).join(', ');
      await log.say('WARNING', `Unused arguments on command line: [${list}]`);
    }
    const settings: Settings = new Map(given.map(({ key, value }) => [key, value ?? '']));
    if (facts.options.some(({ key }) => key === 'port_as_ip') && settings.has('plug') && !settings.has('port_as_ip'))
      throw new FenceError('Parser error: option -n/--plug is not recognized', true);
    return settings;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new FenceError(`Parse error: ${error.message}`, true);
  }
}

async function fromInput(process: Process, facts: FenceFacts, log: AgentLog): Promise<Settings> {
  const given = new Map<string, string>();
  const lines = (await process.stdin.readAll()).match(/(?<=^\s*)[^#\s].*/gm) ?? [];
  for (const line of lines) {
    const parsed = parseLine(line.trimEnd(), facts);
    if ('ignored' in parsed) await log.say('WARNING', `Parse error: Ignoring ${parsed.ignored}\n`);
    else given.set(parsed.key, parsed.value);
  }
  return given;
}

function parseLine(line: string, facts: FenceFacts): { key: string; value: string } | { ignored: string } {
  const [, name = line, , value = ''] = /^(.*?)=("?)(.*)\2$/.exec(line) ?? [];
  const spelled = name.replaceAll('-', '_');
  const key = facts.oldNames.get(spelled) ?? spelled;
  // The fencer tells every agent the target's name.
  const type = key === 'nodename' ? 'string' : facts.options.find((option) => option.key === key)?.type;
  switch (type) {
    case undefined:
      return { ignored: `unknown option '${line}'` };
    case 'boolean':
      return isYes(value) || isNo(value)
        ? { key, value }
        : { ignored: `option '${name}' because it does not have value` };
    default:
      return { key, value };
  }
}
