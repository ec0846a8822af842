import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const markdownIn = (folder: string, recursive: boolean) =>
  readdirSync(folder, { recursive, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md') && !path.startsWith('released/0'))
    .map((path) => join(folder, path));

const pages = [
  ...markdownIn('.', false),
  ...['docs', 'src', 'test', 'tools'].flatMap((each) => markdownIn(each, true)),
];

/** The files that a page links to, outside code. */
function linkedFiles(page: string): string[] {
  const prose = readFileSync(page, 'utf8').replace(/(`+)[\s\S]*?\1/g, '');
  return [...prose.matchAll(/\]\(([^):#]+)(?:#[^)]*)?\)/g)].map(([, path]) => join(dirname(page), path as string));
}

test('every link in the documentation leads to a file', () => {
  const broken = pages.flatMap((page) =>
    linkedFiles(page)
      .filter((file) => !existsSync(file))
      .map((file) => `${page}: ${file}`),
  );
  expect(broken).toEqual([]);
});

test.each(['README.md', 'README.ko.md'])('%s lists every page of the manual', (readme) => {
  const linked = linkedFiles(readme);
  expect(markdownIn('docs', false).filter((page) => !linked.includes(page))).toEqual([]);
});
