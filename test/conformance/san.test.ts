import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Output, play } from '../cases/quorate';
import { lineDifferences } from './differences';
import { expectKnownDifferences } from './known-differences';
import { readJsonLines } from './recording';
import { recordedFiles } from './steps';

type Start = ({ readonly world: string } | { readonly after: string }) & {
  /** Gives the simulated machines what the recorded one had. */
  readonly simulatorOnly?: readonly string[];
  readonly steps: readonly string[];
};

interface Step extends Output {
  /** A pause has none. */
  readonly cmd?: string;
  readonly setup?: boolean;
  /** Why the step is played but not compared. */
  readonly skip?: string;
}

const FOLDER = 'test/recordings/san';
const STARTS: Record<string, Start> = JSON.parse(readFileSync(join(FOLDER, 'starts.json'), 'utf8'));

const MASKS: readonly [pattern: RegExp, replacement: string][] = [
  [/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, 'UUID'],
  [/\b\w{6}(-\w{4}){5}-\w{6}\b/g, 'UUID'],
  [/\bPVID \w{32}\b/g, 'PVID'],
  [/6001405[0-9a-f]{25}/g, 'WWID'],
  [/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d [+-]\d{4}/g, 'TIME'],
  [/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME'],
  // The numbers of SCSI hosts, sessions and bytes count up from the boot.
  [/\b\d+(:\d:\d:\d+ sd)/g, 'HOST$1'],
  [/^tcp: \[\d+\]( [\d.]+,\[)/gm, 'tcp: [HOST]$1'],
  [/(\bsid: |\bSID: |data_octets: )\d+/g, '$1N'],
  // The recording has Debian's path.
  [/\/etc\/rtslib-fb-target/g, '/etc/target'],
];

const comparable = ({ stdout, stderr, rc }: Output) =>
  MASKS.reduce((text, mask) => text.replace(...mask), `${stdout}[stderr]\n${stderr}[exit ${rc}]`);

function startOf(name: string): { world: string; lines: string[] } {
  const start = STARTS[name]!;
  const { world, lines } = 'after' in start ? startOf(start.after) : { world: start.world, lines: [] };
  return { world, lines: [...lines, ...(start.simulatorOnly ?? []), ...start.steps] };
}

test.each(recordedFiles(FOLDER))('%s prints what the real tools printed', async (name) => {
  const [{ start }, ...steps] = readJsonLines(join(FOLDER, `${name}.jsonl`)) as [{ start: string }, ...Step[]];
  const { world, lines } = startOf(start);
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
