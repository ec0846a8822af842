import { describe, expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { EXERCISES_2025 } from '../../../src/course/contents';
import type { Lab } from '../../../src/lab/format/model';
import { grade, unmetRequiredGoals } from '../../../src/lab/grading/goals';
import { settle } from '../../../src/lab/grading/settle';
import { failedTrial } from '../../../src/lab/prover/play';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { withToolSet } from '../../../src/simulation/tool-set';
import { TOOL_SETS, type ToolSetName } from '../../../src/world/tool-set';
import { followGuide } from './follow-guide';
import { GuideReader } from './guide-reader';

const catalogue = labCatalogue();
const labs = await Promise.all(catalogue.labs.map(({ id }) => catalogue.lab(id)));
const EXERCISES = labs.filter(({ exercise }) => /^ex\d+$/.test(exercise ?? '')).map(({ id }) => id);

const fencesOf = (text: string) => text.match(/^```.*?^```/gms);

async function readerOf(lab: Lab, tools: ToolSetName): Promise<GuideReader> {
  const start = await labWorld(lab, 1, (id) => catalogue.lab(id));
  return new GuideReader(await withToolSet(start, tools));
}

const FURTHER_LABS = [
  'gfs2',
  'grow-volume',
  'replace-array',
  'ha-target',
  'ha-guest',
  'guest-twice',
  'debian-crm',
  'own-agent',
];

const FOLLOWED = [...EXERCISES, ...EXERCISES_2025.map(({ lab }) => lab), ...FURTHER_LABS];

describe.each(labs.filter(({ id }) => FOLLOWED.includes(id)))('the guided text of $id', ({ id, tools: own }) => {
  test('has the same commands and output in both languages', async () => {
    const { text } = await catalogue.lab(id);
    expect(fencesOf(text.ko)).toEqual(fencesOf(text.en));
  });

  test.each(own ? [own] : TOOL_SETS)('prints what it quotes and passes the lab with the %s tools', async (tools) => {
    const lab = await catalogue.lab(id);
    const reader = await readerOf(lab, tools);
    expect(await followGuide(lab, lab.text.en, reader)).toEqual([]);

    const end = await settle(lab, reader.sandbox.closed());
    expect(unmetRequiredGoals(lab, await grade(lab, end))).toEqual([]);
    expect(await failedTrial(lab, end)).toBeUndefined();
  });
});

describe.each(catalogue.parts.filter(({ kind }) => kind === 'slides'))('the slides $id', ({ id }) => {
  test('have the same commands and output in both languages', async () => {
    const { text } = await catalogue.lab(id);
    expect(fencesOf(text.ko)).toEqual(fencesOf(text.en));
  });

  test('print what they quote, and lead to their exercise', { timeout: 600_000 }, async () => {
    const lab = await catalogue.lab(id);
    const reader = await readerOf(lab, 'course');
    expect(await followGuide(lab, lab.text.en, reader)).toEqual([]);

    const end = await settle(lab, reader.sandbox.closed());
    expect(unmetRequiredGoals(lab, await grade(lab, end))).toEqual([]);
  });
});

test.each([
  [
    'a quote that is only in the command',
    '```sh node1\ntrue hello\n```\n```output\nhello\n```',
    'doesn\'t print "hello"',
  ],
  ['an unplanned failure', '```sh node1\nfalse\ntrue\n```', ': fails'],
  ['a step that leaves its goal open', '## Disks\n<!-- goals: luns -->', 'luns is open'],
])('%s is noticed', async (_, text, problem) => {
  const lab = await catalogue.lab('iscsi');
  expect(await followGuide(lab, text, await readerOf(lab, 'course'))).toEqual([expect.stringContaining(problem)]);
});
