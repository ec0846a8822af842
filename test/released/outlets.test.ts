import { expect, test } from 'vitest';
import { labCatalogue, readLabFiles } from '../../src/cli/labs';
import { unpackLink } from '../../src/lab/format/pack';
import { readLab } from '../../src/lab/format/read-lab';
import { misconceptionsOf } from '../../src/lab/misconceptions/read';
import { checkLab } from '../../src/lab/prover/check';
import { textOf } from './stored';
import { Visit } from './visit';

const FOLDER = 'test/released/1.3.0';
const ZIPPED = readLabFiles(`${FOLDER}/outlets.zip`);
const LINKED = unpackLink(textOf(FOLDER, 'outlets.link.txt'));

test.each([
  ['zip', ZIPPED],
  ['link', LINKED],
])('the %s of a lab of 1.3.0 keeps its own misconception and a common one', (_, files) => {
  expect(misconceptionsOf(readLab(null, files))).toMatchObject([
    { text: { en: expect.stringContaining('/tmp seems as good') }, command: '/tmp/notice', explains: ['notice'] },
    { text: { en: expect.stringMatching(/fencing/i) }, explains: ['weaknesses'] },
  ]);
});

test('each attempt of that 1.3.0 lab still gets its own explanation', async () => {
  const { holds, findings } = await checkLab(ZIPPED, { find: (id) => labCatalogue().lab(id), only: ['misconception'] });
  const failedByAttempts = findings.flatMap(({ kind, goals = [] }) => (kind === 'misconception' ? goals : []));

  expect(holds).toBe(true);
  expect(failedByAttempts).toEqual(['notice', 'weaknesses']);
});

test('the prepared cluster of that 1.3.0 lab has a fence device for each outlet', async () => {
  const visit = await Visit.open();
  expect(await visit.importedLabs.add({ files: LINKED })).toMatchObject({ problems: [] });

  const devices = await visit.type('z1', 'pcs stonith config');
  expect(devices.match(/(?<=pcmk_host_map=)\S+/g)).toEqual(['z1:1', 'z1:2', 'z2:3', 'z2:4']);
});
