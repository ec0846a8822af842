import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { BASES } from '../../src/drills/bases';
import { formsOf } from '../../src/drills/choose';
import { cluesOf, type Drill } from '../../src/drills/drill';
import { builtInCauses } from '../../src/drills/library';
import { siteOf } from '../../src/drills/site';
import { fill, type Step, stepsOf } from '../../src/drills/steps';
import { Sandbox } from '../../src/simulation/scripts/sandbox';
import { startOfDrill } from '../integration/drill-start';

interface Excerpt {
  readonly cause: string;
  readonly recording: string;
  readonly look: string;
  readonly names?: Readonly<Record<string, string>>;
  readonly lines: readonly string[];
}

const EXCERPTS: Excerpt[] = parse(readFileSync(new URL('drill-clues.yaml', import.meta.url), 'utf8'));
const TROUBLES = new URL('../recordings/troubles/', import.meta.url);

const spaced = (text: string) => text.replace(/[ \t]+/g, ' ');

test.each(EXCERPTS)(
  'the clue of $cause is what the real cluster printed',
  async ({ cause: id, look, names = {}, lines }) => {
    const forms = builtInCauses().flatMap((cause) => (cause.id === id ? formsOf(cause, 1) : []));
    // The cluster of two is the quickest to build.
    const drill = forms.findLast(({ hasIncident }) => hasIncident) as Drill;
    const site = siteOf(drill.seed, BASES[drill.base]);
    const renamed = (line: string) => Object.entries(names).reduce((text, [from, to]) => text.replace(from, to), line);
    const recorded = lines.map((line) => spaced(fill(renamed(line), site)));
    const clue = cluesOf(drill, drill.causes[0]).find((each) => each.look === look);
    expect(recorded.join('\n')).toMatch(new RegExp(fill(clue?.shows ?? 'no such clue', site), 'm'));

    const { stdout, stderr } = await new Sandbox((await startOfDrill(drill)).world).type(
      stepsOf(look, site)[0] as Step,
    );
    for (const line of recorded) expect(spaced(stdout + stderr)).toContain(line);
  },
);

test('the excerpts are in the recordings that they name', () => {
  const kept = EXCERPTS.filter(({ recording }) => !recording.startsWith('round'));
  expect(kept).not.toEqual([]);
  for (const { recording, lines } of kept) {
    const steps = readFileSync(new URL(`${recording}.jsonl`, TROUBLES), 'utf8')
      .trim()
      .split('\n');
    const output = steps.map((step) => JSON.parse(step).stdout ?? '').join('\n');
    for (const line of lines) expect(output).toContain(line);
  }
});
