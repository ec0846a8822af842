import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lineDifferences } from '../../src/conformance/differences';
import { recordedFiles } from '../../src/conformance/steps';
import { type Output, play } from '../cases/quorate';
import { expectKnownDifferences } from './known-differences';
import { readSanScenario } from './san-scenario';

const FOLDER = 'test/recordings/san';

const MASKS: readonly [pattern: RegExp, replacement: string][] = [
  [/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, 'UUID'],
  [/\b\w{6}(-\w{4}){5}-\w{6}\b/g, 'UUID'],
  [/\bPVID \w{32}\b/g, 'PVID'],
  [/6001405[0-9a-f]{25}/g, 'WWID'],
  [/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d [+-]\d{4}/g, 'TIME'],
  [/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME'],
  [/^\w{3} \d\d \d\d:\d\d:\d\d /gm, 'TIME '],
  [/^\d+\.\d{6} \| /gm, 'TIME | '],
  // The numbers of SCSI hosts, sessions and bytes count up from the boot.
  [/\b\d+(:\d:\d:\d+ sd)/g, 'HOST$1'],
  [/^tcp: \[\d+\]( [\d.]+,\[)/gm, 'tcp: [HOST]$1'],
  [/(\bsid: |\bSID: |data_octets: )\d+/g, '$1N'],
  // The recording has Debian's path.
  [/\/etc\/rtslib-fb-target/g, '/etc/target'],
];

const comparable = ({ stdout, stderr, rc }: Partial<Output>) =>
  MASKS.reduce((text, mask) => text.replace(...mask), `${stdout}[stderr]\n${stderr}[exit ${rc}]`);

test.each(recordedFiles(FOLDER))('%s prints what the real tools printed', async (name) => {
  const { world, simulatedSetup: lines, steps } = readSanScenario(join(FOLDER, `${name}.jsonl`));
  // A pause comes before each step, as when somebody types.
  const outputs = await play(world, [...lines, ...steps.flatMap((step) => [{ wait: 2 }, step])]);
  expect(outputs.slice(0, lines.length).filter(({ rc }) => rc !== 0)).toEqual([]);

  const failures = steps.flatMap((step, at) => {
    if (!step.cmd || step.setup || step.skip) return [];
    const real = comparable(step);
    const ours = comparable(outputs[lines.length + 2 * at + 1]!);
    return real === ours ? [] : { id: `${name}:${at + 2}`, detail: `${step.cmd}\n${lineDifferences(real, ours)}` };
  });
  expectKnownDifferences(FOLDER, name, failures);
});
