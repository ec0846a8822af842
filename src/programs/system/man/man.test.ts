import { expect, test } from 'vitest';
import cluster from '../../../../content/man/cluster.txt?raw';
import files from '../../../../content/man/files.txt?raw';
import hypervisor from '../../../../content/man/hypervisor.txt?raw';
import system from '../../../../content/man/system.txt?raw';
import { displayWidth } from '../../kit/width';
import { readPages, showPage } from './page';

const pages = [cluster, files, hypervisor, system].flatMap(readPages);

test('every page says what its command is for and how it is called, and refers to pages that there are', () => {
  const titles = new Set(pages.map(({ name, section }) => `${name}(${section})`));
  expect(titles.size).toBe(pages.length);
  for (const { name, purpose, synopsis, also } of pages) {
    expect(purpose, name).not.toBe('');
    expect(synopsis, name).not.toEqual([]);
    for (const title of also === '' ? [] : also.split(', ')) expect(titles, name).toContain(title);
  }
});

test('a page fits the terminal', () => {
  for (const page of pages)
    for (const line of showPage({ ...page, synopsis: [], examples: [] }, 72).split('\n'))
      expect(displayWidth(line), `${page.name}: ${line}`).toBeLessThanOrEqual(72);
});
