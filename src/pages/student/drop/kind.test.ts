import { expect, test } from 'vitest';
import { packPortfolio } from '../../../engine/portfolio/file';
import { InaccessibleFileError } from '../../shared/files/read-file';
import { kindOf } from './kind';

test('a work file is recognised even when renamed and cut short', async () => {
  const bytes = packPortfolio({ name: 'Kim', open: null, marks: {}, backups: [], results: [] });
  expect(await kindOf([{ path: 'monday.zip', file: new File([bytes.slice(0, 100)], 'monday.zip') }])).toBe('work');
});

test('a work file is recognised under the name of a world', async () => {
  const bytes = new Uint8Array(packPortfolio({ name: 'Kim', open: null, marks: {}, backups: [], results: [] }));
  expect(await kindOf([{ path: 'all.json', file: new File([bytes], 'all.json') }])).toBe('work');
});

test.each(['notes', 'lab.zip'])('%s is reported by name if it was deleted after the drop', async (path) => {
  const file = new File([], path);
  file.arrayBuffer = () => Promise.reject(new DOMException('gone', 'NotFoundError'));
  await expect(kindOf([{ path, file }])).rejects.toEqual(new InaccessibleFileError(path));
});

test.each([
  ['node 1: web1\nnode 2: web2\nprimitive vip IPaddr2', 'incident'],
  ['\nCluster Name: shop\nCorosync Nodes:', 'incident'],
  ['node1# pcs status\nCluster name: shop', null],
  ['node web1 needs an address first.', null],
])('a text file that holds %j is of the kind %s', async (text, kind) => {
  expect(await kindOf([{ path: 'saved.txt', file: new File([text], 'saved.txt') }])).toBe(kind);
});
