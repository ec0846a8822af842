import { readFileSync } from 'node:fs';
import { parseSync, Visitor } from 'vite';
import { expect, test } from 'vitest';
import { GLOSSARY } from '../../../src/course/glossary';
import { listFiles } from '../../../tools/folders';

const HANGUL = /[가-힣]/;

const filesBelow = (folder: string) => listFiles(folder).map((path) => `${folder}/${path}`);

/** Released lab revisions are frozen, recorded output is the tools' own, and the glossary lists the variants. */
const DOCUMENTS = [
  ...['labs', 'content/drills', 'content/templates', 'content/course/chapters']
    .flatMap(filesBelow)
    .filter((path) => /\.(md|yaml)$/.test(path)),
  'content/course/contents.yaml',
  'index.html',
  'studio.html',
  'README.ko.md',
];

const SOURCES = [
  'src/cli',
  'src/engine',
  'src/classroom',
  'src/faults',
  'src/simulation',
  'src/analysis',
  'src/lab',
  'src/drills',
  'src/course',
  'src/incidents',
  'src/pages',
]
  .flatMap(filesBelow)
  .filter((path) => /(?<!\.test)\.tsx?$/.test(path));

/** The strings of a source file, without its comments and identifiers. */
function stringsOf(path: string, source: string): string {
  const strings: string[] = [];
  new Visitor({
    Literal: ({ value }) => void (typeof value === 'string' && strings.push(value)),
    TemplateLiteral: ({ quasis }) => void strings.push(quasis.map(({ value }) => value.raw).join('X')),
    JSXText: ({ value }) => void strings.push(value),
  }).visit(parseSync(path, source).program);
  return strings.join('\n');
}

const read = (path: string) => ({ path, text: readFileSync(path, 'utf8') });

/** User text is bilingual, so a source file has some if it contains Korean or is the English half of a catalogue. */
const texts = [
  ...DOCUMENTS.map(read),
  ...SOURCES.map(read)
    .filter(({ path, text }) => HANGUL.test(text) || path.endsWith('en.ts'))
    .map(({ path, text }) => ({ path, text: stringsOf(path, text) })),
];

function occurrences(pattern: RegExp): string[] {
  return texts.flatMap(({ path, text }) =>
    [...text.matchAll(pattern)].map(({ index }) => `${path}: ${text.slice(Math.max(0, index - 20), index + 30)}`),
  );
}

/** Korean particles attach to the end of a word. An English variant inside a command or an id is not prose. */
const patternOf = (variant: string) =>
  new RegExp(HANGUL.test(variant) ? `(?<![가-힣])${variant}` : `(?<![\\w-])${variant}(e?s)?(?![\\w-])`, 'gi');

test('the texts of chapters, labs, drills and messages are all read', () => {
  const places = new Set(occurrences(/펜싱/g).map((found) => found.split('/', 2).join('/')));
  for (const place of ['content/course', 'content/drills', 'labs/fence-race', 'src/lab', 'src/pages'])
    expect(places).toContain(place);
});

test('each concept has one entry and one name in each language', () => {
  for (const names of [
    GLOSSARY.map(({ id }) => id),
    GLOSSARY.map(({ name }) => name.en),
    GLOSSARY.map(({ name }) => name.ko),
  ])
    expect(new Set(names).size).toBe(GLOSSARY.length);
});

test('no text uses a variant that the glossary avoids', () => {
  const found = GLOSSARY.flatMap(({ name, avoid }) =>
    avoid.flatMap((variant) => occurrences(patternOf(variant)).map((place) => `${place} → ${name.ko}, ${name.en}`)),
  );
  expect(found).toEqual([]);
});

test('no text leaves the choice of a particle to the reader', () => {
  expect(
    occurrences(/이\(가\)|가\(이\)|[을를]\([을를]\)|[은는]\([은는]\)|[와과]\([와과]\)|\((으|이)\)[로라나며]/g),
  ).toEqual([]);
});

test('the particle after a glossary term agrees with its last syllable', () => {
  const found = GLOSSARY.filter(({ name }) => /[가-힣]$/.test(name.ko)).flatMap(({ name: { ko } }) => {
    // Hangul syllables come in runs of 28, of which the first has no final consonant.
    const endsInVowel = (ko.charCodeAt(ko.length - 1) - 0xac00) % 28 === 0;
    return occurrences(new RegExp(`${ko}(${endsInVowel ? '이|을|은|과|으로' : '가|를|는|와'})(?![가-힣])`, 'g'));
  });
  expect(found).toEqual([]);
});
