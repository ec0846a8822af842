import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLabFiles } from '../../src/cli/labs';
import { readPortfolio } from '../../src/engine/portfolio/file';
import { unpackLink } from '../../src/lab/format/pack';
import { textOf } from './stored';
import { Visit } from './visit';

const FOLDER = 'test/released/1.4.0';

test.each([
  ['zip', readLabFiles(`${FOLDER}/kiosk.zip`)],
  ['link', unpackLink(textOf(FOLDER, 'kiosk.link.txt'))],
])(
  'the %s of a staged lab of 1.4.0 opens its first disaster alone, with its chapter',
  async (_, files) => {
    const visit = await Visit.open();
    expect(await visit.importedLabs.add({ files })).toMatchObject({ problems: [] });

    await visit.expectVerdicts({ spare: 'unmet' });
    await visit.type('web1', 'rm -f /mnt/note; sync');
    await visit.expectVerdicts({ spare: 'met' });

    expect((await visit.engine.exam()).tiles).toMatchObject([
      { id: 'clock', state: 'passed' },
      { id: 'crash', state: 'failed', chapter: 'resource' },
      { id: 'dead-disk', state: 'locked' },
      { id: 'dark', state: 'locked' },
    ]);
  },
  60_000,
);

test('a work file of 1.4.0 keeps the disasters that were survived', () => {
  const work = readPortfolio(readFileSync(`${FOLDER}/work.quorate.zip`));
  if (typeof work === 'string') throw new Error(`the work file was refused: ${work}`);

  expect(work.marks[work.open ?? '']?.survived).toContain('crash');
});
