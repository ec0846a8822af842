/** The ids in this file and in lab-ids.json were computed by 1.4.0. `labs.test.ts` has the revisions of the course's labs. */
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { readLabFiles } from '../../src/cli/labs';
import { labPrint } from '../../src/lab/format/files';
import { releasedRevisions } from '../../src/lab/format/released-revisions';
import { labRevision, startPrint } from '../../src/lab/format/revision';
import specimens from './lab-ids.json';

test.each(Object.entries(specimens))('%s keeps its ids', (path, ids) => {
  const files = readLabFiles(`test/released/${path}`);

  expect({ revision: labRevision(files), start: startPrint(files) }).toEqual(ids);
});

test("the starts of the course's labs up to 1.4.0 keep their ids", () => {
  const ids = readdirSync('content/lab-revisions').map((file) => basename(file, '.yaml'));
  const revisions = ids.toSorted().flatMap((id) => releasedRevisions(id));
  const starts = revisions.filter(({ releases }) => /^[01]\./.test(releases[0]!)).map(({ files }) => startPrint(files));

  expect(starts).toHaveLength(405);
  expect(labPrint({ all: starts.join() })).toBe('dad422518cf8bcca');
});

const LABELS_OFF = '07b0519c6e6df90d';
const LABELS_ON = '3602b32d9bb139db';

test.each([
  [undefined, '4238e507fda9b471', LABELS_OFF],
  [4, '4238e507fda9b471', LABELS_OFF],
  [5, '06ddedaa762811e3', LABELS_OFF],
  [6, '0ae0d03974c57402', LABELS_ON],
  [7, '0ae0d03974c57402', LABELS_ON],
  [8, 'f7a0bbd520bf008f', LABELS_ON],
  [9, '59a7fcc28a7461a9', LABELS_ON],
  [10, 'defa86c08751a464', LABELS_ON],
  [11, '0baad919072d56e7', LABELS_ON],
  [12, 'b9e828aa4040f420', LABELS_ON],
  [13, '1fd47540eec801da', LABELS_ON],
  [14, '1fd47540eec801da', LABELS_ON],
])('a lab of format %s keeps its ids', (format, revision, start) => {
  const checks = [{ survives: 'all' }, { servedAt: { address: 'node1:80', from: 'node2' } }, { unharmed: {} }];
  const files = { 'lab.yaml': JSON.stringify({ id: 'lab', world: 'bare', goals: [{ id: 'g', checks }], format }) };

  expect([labRevision(files), startPrint(files)]).toEqual([revision, start]);
});

test('a lab without format gets new ids when its labels are switched off', () => {
  const filesWith = (fields: object) => ({ 'lab.yaml': JSON.stringify({ id: 'lab', world: 'bare', ...fields }) });
  const [enforcing, lax] = [filesWith({}), filesWith({ enforcesLabels: false })];

  expect(labRevision(lax)).not.toBe(labRevision(enforcing));
  expect(startPrint(lax)).not.toBe(startPrint(enforcing));
});
