import { namesIn, notSimulated } from '../../../kernel/support';
import { isActive } from '../../../machine/units';
import type { Process } from '../../../shell/process';
import { attempt, refuse } from '../../kit/errors';
import { letters } from '../../kit/options';
import { program } from '../../kit/program';
import { mapTable, pathTable } from './columns';
import { drawn } from './draw';
import { storedKey, storeKey } from './key-file';
import { UNIT } from './maps';
import { REPORTS } from './reports';
import { mapNamed, REQUESTS, switchGroup } from './requests';
import { configuredKey, digitsOf } from './reservation-key';

const SYNONYMS = new Map(Object.entries({ list: 'show', remove: 'del', multipath: 'map', multipaths: 'maps' }));

/** The other commands of multipathd(8). */
const UNSIMULATED =
  /^(show (wildcards|blacklist|path \S+|(paths|maps|map \S+) (stats|status|json|(raw )?format .*))|(suspend|resume|reset|(get|set|unset)(prstatus|marginal)) (maps?|path)\b.*|(force|restore)queueing daemon|(map|path) \S+ (get|set|unset)\w+.*|del maps|paths count|shutdown)$/;

/** multipathd takes any unique beginning of a keyword. */
const KEYWORDS =
  namesIn(`add config daemon del devices disablequeueing fail list map maps multipath multipaths path paths
  reconfigure reinstate reload remove resize restorequeueing show status topology`);

function keyword(typed: string): string {
  const [only = typed, ...others] = KEYWORDS.filter((each) => each.startsWith(typed));
  const word = others.length === 0 ? only : typed;
  return SYNONYMS.get(word) ?? word;
}

const REFERENCE = [
  'CLI commands reference:',
  ...[...REPORTS.keys(), 'map $map topology'].map((words) => ` list|show ${words}`),
  ...[...REQUESTS.keys()].map((words) => ` ${words.replace(/(\w+) \$/, '$1 $$$1')}`),
].join('\n');

const FAIL = 'fail\n';
const outcome = (hasWorked: boolean) => (hasWorked ? 'ok\n' : FAIL);

function answerOnKey(process: Process, [verb, , name = '', , given = '']: readonly string[]): string {
  const map = mapNamed(process.machine, name);
  if (!map) return FAIL;

  const setting = configuredKey(process.machine, map);
  if (verb === 'getprkey') {
    const key = setting === 'file' ? storedKey(process.machine, map) : { digits: setting, isPersistent: false };
    return key && key.digits !== '0' ? `0x${key.digits}${key.isPersistent ? ':aptpl' : ''}\n` : 'none\n';
  }

  const digits = digitsOf(given.replace(/:aptpl$/, ''));
  if (verb === 'setprkey' && digits === undefined) return FAIL;

  const key = digits === undefined ? undefined : { digits, isPersistent: given.endsWith(':aptpl') };
  return outcome(process.transact((world, machine) => storeKey(world, machine, map, key)));
}

function answer(process: Process, typed: readonly string[]): string {
  const words = typed.map((word, at) => (at < 2 ? keyword(word) : word));
  const line = words.join(' ').replace(/^reconfigure all$/, 'reconfigure');
  const report = REPORTS.get(/^show (.*)/.exec(line)?.[1] ?? '');
  if (report) return report(process);

  const [, subject, raw, format] = /^show (paths|maps) (raw )?format "?(.+?)"?$/.exec(line) ?? [];
  if (format) return (subject === 'paths' ? pathTable : mapTable)(process, format, raw !== undefined);

  const [verb, noun, name = ''] = words;
  if (/^show map \S+ topology$/.test(line)) {
    const map = mapNamed(process.machine, name);
    return map ? drawn(process, [map]) : FAIL;
  }

  const group = /^switch(?:group)? map \S+ group (\d+)$/.exec(line)?.[1];
  if (group) return outcome(process.transact((_, machine) => switchGroup(machine, name, Number(group))));

  if (/^(?:(?:get|unset)prkey map \S+|setprkey map \S+ key \S+)$/.test(line)) return answerOnKey(process, words);

  const request = REQUESTS.get(words.length === 3 ? `${verb} ${noun} $` : line);
  if (request) return outcome(process.transact((world, machine) => request(world, machine, name)));
  if (line === 'help') return `${REFERENCE}\n`;
  return refuse(UNSIMULATED.test(line) ? `multipathd: ${notSimulated(`'${line}'`)}` : `fail\n${REFERENCE}`);
}

async function converse(process: Process): Promise<void> {
  for (;;) {
    await process.stdout.write('multipathd> ');
    const line = (await process.stdin.readLine())?.trim();
    if (line === undefined || line === 'quit' || line === 'exit') return;
    if (line !== '') await attempt(process, () => process.stdout.write(answer(process, line.split(/\s+/))));
  }
}

/** Gives the running daemon one command, or with a bare `-k` one after another. */
export const multipathd = program({ options: letters('k::') }, async (process, given) => {
  if (process.credentials.uid !== 0) refuse('need to be root');
  if (!isActive(process.machine, UNIT)) refuse('ERROR: failed to connect to multipathd');
  const words = given.value('k')?.match(/\S+/g) ?? given.operands;
  if (given.has('k') && words.length === 0) return converse(process);

  const text = answer(process, words);
  await process.stdout.write(text);
  return Number(text === FAIL);
});
