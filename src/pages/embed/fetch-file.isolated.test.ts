import { expect, test, vi } from 'vitest';
import { fetchFile } from './fetch-file';

test.each([
  ['https://files.example/a.gz', 'CORS'],
  ['https://notes.example/a.gz', '(Failed to fetch)'],
  ['a.gz', '(Failed to fetch)'],
])('a failed download of %s says %s', async (url, reason) => {
  vi.stubGlobal('location', { origin: 'https://notes.example' });
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')));

  expect(await fetchFile('saved', url, 'en')).toEqual({ problem: expect.stringContaining(reason) });
});
