import { expect, test } from 'vitest';
import { siteOf } from '../../../authoring/build/start';
import { corrected } from '../../../authoring/explicit/correct';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { withStatedNodes } from '../../../authoring/explicit/nodes';
import { readExplicit } from '../../../authoring/explicit/read';
import { guessExercise } from '../../../authoring/guess/guess';
import { readDocument } from '../../../authoring/guess/reading';
import { planSite } from '../../../lab/format/site/plan';
import { machineChanges } from './machine-changes';
import { unconfirmedNames } from './unconfirmed-names';

const BLOCK = '```sh\ngroupadd editors\n```\n';

async function read(text: string) {
  const { markdown } = await guessExercise(await readDocument({ file: EXERCISE_FILE, text }));
  const exercise = readExplicit(markdown);
  const site = siteOf(exercise.settings);
  const machines = site ? planSite(site).machines.map(({ name }) => name) : [];

  return { markdown, exercise, machines, asked: unconfirmedNames({ exercise, machines }) };
}

const withOtherStep = (markdown: string) => corrected(markdown, { kind: 'text', step: 0, text: 'groupadd staff' });

test.each(['Log in to press3 as root.', '대상 서버: blog1'])(
  'a made-up name is asked about until it is kept: %s',
  async (sentence) => {
    const { markdown, asked } = await read(`${sentence}\n\n${BLOCK}`);
    expect(asked).toEqual(['node1']);
    expect((await read(withOtherStep(markdown))).asked).toEqual(['node1']);

    const kept = corrected(markdown, { kind: 'settings', settings: { invented: undefined } });
    expect((await read(withOtherStep(kept))).asked).toEqual([]);
  },
);

test('renaming the machine answers the question', async () => {
  const { markdown, exercise } = await read(BLOCK);
  const moved = machineChanges(exercise, ['node1'], ['press3']).reduce(corrected, markdown);
  const renamed = corrected(moved, { kind: 'settings', settings: { site: { machines: [{ name: 'press3' }] } } });

  expect(await read(renamed)).toMatchObject({ machines: ['press3'], asked: [] });
});

test('the nodes are asked about even if prompts name them, and the answer sets the machines up again', async () => {
  const { markdown, exercise, asked } = await read('web1# pcs node standby web2\n');
  expect(asked).toEqual(['web1', 'web2']);

  const nodes = ['web1', 'web2', 'db'];
  const answered = await read(
    corrected(markdown, { kind: 'settings', settings: withStatedNodes(exercise.settings, nodes) }),
  );
  expect(answered).toMatchObject({ machines: nodes, asked: [] });
  expect(answered.exercise.settings.before).toContain('pcs cluster setup lab web1 web2 db');
});
