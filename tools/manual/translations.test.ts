import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listFiles } from '../folders';
import { allPages, type Page } from './pages';

const pages = new Map(allPages().map((page) => [page.path, page]));
const isKorean = (path: string) => path.endsWith('.ko.md');
const translations = [...pages.values()].filter(({ path }) => path.startsWith('docs/') && isKorean(path));

/** What a translation shares with its original. Anchors are left out, since they follow the headings' words. */
function outlineOf({ text, links, fences }: Page) {
  const prose = text.replace(/^ *```[\s\S]*?^ *```/gm, '');
  return {
    marks: prose.match(/^(#+|\||-|\d+\.)(?= )/gm),
    commands: fences.filter(({ language }) => language === 'sh').map(({ text }) => text),
    links: links.map((link) => link.replace(/#.*/, '').replace('.ko.', '.')).sort(),
  };
}

test("every page of the students' guide is in Korean too", () => {
  const originals = [...pages.keys()].filter((path) => path.startsWith('docs/students/') && !isKorean(path));
  expect(originals).toContain('docs/students/README.md');
  expect(originals.filter((path) => !pages.has(path.replace(/md$/, 'ko.md')))).toEqual([]);
});

test.each(translations)('$path has the headings, rows, commands and links of its original', (page) => {
  const original = pages.get(page.path.replace('.ko.', '.')) as Page;
  expect(outlineOf(page)).toEqual(outlineOf(original));
  expect(page.codeSpans.filter((span) => !/[가-힣]/.test(span) && !original.codeSpans.includes(span))).toEqual([]);
});

test("the labels in the students' Korean guide are those of the page", () => {
  const texts = [
    ...listFiles('src/pages')
      .filter((path) => /(?<!\.test)\.tsx?$/.test(path))
      .map((path) => `src/pages/${path}`),
    'src/explain/changes/messages.ts',
    'src/lab/worlds/practice-clusters.ts',
    'content/course/contents.yaml',
    'labs/first-cluster/lab.yaml',
    'labs/break-fencing/lab.yaml',
  ]
    .map((path) => readFileSync(path, 'utf8'))
    .join('\n');
  const labels = translations
    .filter(({ path }) => path.startsWith('docs/students/'))
    .flatMap(({ text }) => text.replace(/`[^`]*`|\*\*.+?\*\*/g, '').match(/\*[^*\n]+\*/g) ?? []);
  // A count at the start of a label is filled in by the page.
  const parts = labels.flatMap((label) => label.slice(1, -1).replace(/^\d+/, '').split(' → '));
  expect(parts).toContain('내 클러스터 테스트');
  expect(parts.filter((part) => !texts.includes(part))).toEqual([]);
});
