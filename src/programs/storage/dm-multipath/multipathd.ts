import { notSimulated } from '../../../kernel/support';
import { isActive } from '../../../machine/units';
import type { Process } from '../../../shell/process';
import { attempt, refuse, tool } from '../../kit/errors';
import { letters } from '../../kit/options';
import { drawn } from './draw';
import { UNIT } from './maps';
import { REPORTS } from './reports';
import { mapNamed, REQUESTS } from './requests';

const SYNONYMS = new Map(Object.entries({ list: 'show', remove: 'del', multipath: 'map', multipaths: 'maps' }));

/** The other commands of multipathd(8). */
const UNSIMULATED =
  /^(show (wildcards|blacklist|(paths|maps|map \S+) (stats|json|(raw )?format .*))|(switch|switchgroup|suspend|resume|reset) maps?\b.*|(force|restore)queueing daemon|(map|path) \S+ (get|set|unset)\w+.*|shutdown)$/;

const REFERENCE = [
  'CLI commands reference:',
  ...[...REPORTS.keys(), 'map $map topology'].map((words) => ` list|show ${words}`),
  ...[...REQUESTS.keys()].map((words) => ` ${words.replace(/(\w+) \$/, '$1 $$$1')}`),
].join('\n');

function answer(process: Process, typed: readonly string[]): string {
  const words = typed.map((word, at) => (at < 2 && SYNONYMS.get(word)) || word);
  const line = words.join(' ').replace(/^reconfigure all$/, 'reconfigure');
  const report = REPORTS.get(/^show (.*)/.exec(line)?.[1] ?? '');
  if (report) return report(process);
  const [verb, noun, name = ''] = words;
  if (/^show map \S+ topology$/.test(line)) return drawn(process, [mapNamed(process.machine, name) ?? refuse('fail')]);
  const request = REQUESTS.get(words.length === 3 ? `${verb} ${noun} $` : line);
  if (request) return process.transact((world, machine) => request(world, machine, name)) ? 'ok\n' : refuse('fail');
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
export const multipathd = tool({ options: letters('k::') }, async (process, given) => {
  if (process.credentials.uid !== 0) refuse('need to be root');
  if (!isActive(process.machine, UNIT)) refuse('ERROR: failed to connect to multipathd');
  const words = given.value('k')?.match(/\S+/g) ?? given.operands;
  return given.has('k') && words.length === 0 ? converse(process) : process.stdout.write(answer(process, words));
});
