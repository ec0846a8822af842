import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { KINDS } from '../../../src/course/errata/kinds/texts';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';
import { Simulation } from '../../../src/simulation/simulation';
import { Reader } from './deck/reader';

const CASES = readFileSync('test/integration/course/mistake-kinds.txt', 'utf8');

const sections = CASES.split(/^=== /m)
  .slice(1)
  .map((section) => {
    const [world = '', ...lines] = section.split('\n');
    return { world, lines };
  });

test.each(sections)('mistakes in $world raise their kinds, and right lines none', async ({ world, lines }) => {
  const reader = new Reader(Simulation.ofFork(await startWorld(world, 1)));

  for (const { machine, command, line } of expandRanges(parseScript(lines.join('\n')))) {
    const [, kind, cured] = /^# (\S+)( cured)?$/.exec(lines[line - 2] ?? '') ?? [];
    const { note } = await reader.examine({ machine, command, keys: kind === 'unfinished-loop' ? ['\x03'] : [] });
    expect.soft(note?.id, reader.screen).toBe(kind);
    if (!cured) continue;

    expect.soft(note?.fix, command).toHaveLength(1);
    for (const fix of note?.fix ?? [])
      expect.soft(await reader.examine(fix), reader.screen).toEqual({ status: 0, note: null });
  }
});

test('a correction that would fail is withheld, unless its failure gets a note too', async () => {
  const reader = new Reader(Simulation.ofFork(await startWorld('after-shared', 1)));
  const noteOn = async (command: string) => (await reader.examine({ machine: 'node1', command })).note;

  expect(await noteOn('pcs resource start absent')).toMatchObject({ id: 'start-stop', fix: [] });
  expect((await noteOn('vgcreate --shared /dev/sdc pool'))?.fix).toHaveLength(1);
});

test('“with” is suggested only between two resources', async () => {
  const reader = new Reader(Simulation.ofFork(await startWorld('after-shared', 1)));
  const noteOn = async (words: string) =>
    (await reader.examine({ machine: 'node1', command: `pcs constraint colocation add ${words}` })).note?.id;

  for (const words of ['a b', 'Unpromoted a promoted b -INFINITY', 'a b INFINITY with-rsc-role=promote --force'])
    expect.soft(await noteOn(words), words).toBe('colocation-with');

  for (const words of ['a INFINITY', 'a 100', 'a with', 'Promoted a', 'a --force', 'a score=5', 'a wiht b', 'a WITH b'])
    expect.soft(await noteOn(words), words).not.toBe('colocation-with');
});

test('every kind has a case', () => {
  expect(Object.keys(KINDS).filter((id) => !CASES.includes(`\n# ${id}`))).toEqual([]);
});
