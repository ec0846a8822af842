/*
 * `node tools/run.mjs bench/correction.ts`: imports an exercise of 30 steps, then corrects the last one and waits for its
 * output. The times are the processor's, and those of loading the code are left out.
 */
import { corrected } from '../src/authoring/explicit/correct';
import type { Correction } from '../src/authoring/explicit/model';
import { Importer } from '../src/authoring/import/importer';
import { labCatalogue } from '../src/cli/labs';
import { report } from './report';

const COMMANDS = [
  ...['mail', 'print', 'backup', 'report'].flatMap((name, at) => [
    `useradd ${name}er`,
    `id ${name}er`,
    `pcs resource create ${name} IPaddr2 ip=10.4.0.${50 + at} cidr_netmask=24`,
    `pcs constraint location ${name} prefers web2=50`,
    `pcs resource config ${name}`,
    'pcs status',
    `ping -c 1 10.4.0.${50 + at}`,
  ]),
  'pcs constraint',
  'pcs resource disable report',
];
const TEXT = ['We use web1 (10.4.0.1) and web2 (10.4.0.2). On web1:', '```sh', ...COMMANDS, '```'].join('\n');

const LAST = COMMANDS.length - 1;
const CORRECTIONS: Correction[] = [
  { kind: 'reading', steps: [LAST], reading: { machines: ['web2'] } },
  { kind: 'text', step: LAST, text: 'pcs resource ban report web2' },
  { kind: 'text', step: LAST, text: 'pcs status --full' },
];

async function timed<Result>(work: () => Promise<Result>): Promise<[millis: number, Result]> {
  const began = process.cpuUsage();
  const result = await work();
  const { user, system } = process.cpuUsage(began);
  return [(user + system) / 1000, result];
}

const course = labCatalogue();
const newImporter = () => new Importer({ id: 'bench', find: (id) => course.lab(id) });
const file = 'exercise.md';

// On another network, so that the measured import builds its own machines.
await newImporter().play({ file, text: TEXT.replaceAll('10.4.', '10.5.') });

const importer = newImporter();
const [playing, { markdown }] = await timed(() => importer.play({ file, text: TEXT }));
const [building] = await timed(() => importer.build());

let slowest = 0;
for (const correction of CORRECTIONS) {
  const [millis, { results }] = await timed(() => importer.play({ file, text: corrected(markdown, correction) }));
  if (results[LAST]?.outputs[0]?.status !== 0) throw new Error(`the corrected step failed: ${results[LAST]?.error}`);
  slowest = Math.max(slowest, millis);
}

report([
  { name: `importing ${COMMANDS.length} steps`, unit: 'ms', value: playing + building },
  { name: 'of that, until the last output', unit: 'ms', value: playing },
  { name: 'the slowest correction of the last step', unit: 'ms', value: slowest },
  { name: 'its share of the import', unit: '%', value: (100 * slowest) / (playing + building), goal: 10 },
]);
