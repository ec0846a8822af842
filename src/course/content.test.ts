import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { annotate } from './annotations';
import { loadChapter, loadOutputs } from './chapters';
import { ENTRIES, explainersOf, questionsOf, TOPICS } from './contents';
import { labelWidth, layoutDiagram } from './diagram-layout';
import { GLOSSARY } from './glossary';
import type { Note } from './schema';
import { termLinker } from './term-links';

const LANGUAGES = ['ko', 'en'] as const;
const chapters = await Promise.all(
  ENTRIES.map(async (entry) => ({ entry, ...(await loadChapter(entry.id)), outputs: await loadOutputs(entry.id) })),
);
const idsOf = (items: readonly { id: string }[]) => items.map(({ id }) => id);

test('the contents name every chapter once', () => {
  const files = readdirSync('content/course/chapters').flatMap((file) => /^(\w.*)\.yaml$/.exec(file)?.[1] ?? []);
  expect(idsOf(ENTRIES).sort()).toEqual(files.sort());
});

test('the contents name every question once, the 15 exercises, and the 48 chapters of the slides', () => {
  const questions = ENTRIES.flatMap((entry) => [...questionsOf(entry), ...entry.optionalExplainers]);
  expect(new Set(questions).size).toBe(questions.length);
  expect(new Set(ENTRIES.map(({ topic }) => topic))).toEqual(new Set(Object.keys(TOPICS)));
  const exercises = ENTRIES.flatMap(({ labs }) => labs).flatMap(
    (id) => readFileSync(`labs/${id}/lab.yaml`, 'utf8').match(/^exercise: ex\d+/m) ?? [],
  );
  expect(new Set(exercises).size).toBe(15);
  expect(new Set(ENTRIES.flatMap(({ slides }) => slides)).size).toBe(48);
});

test('a term is linked once, outside code and headings, and the longer of two names wins', () => {
  const link = termLinker('en');
  expect(link('### Quorum\n`quorum` no-quorum-policy: Quorum devices restore quorum.')).toBe(
    '### Quorum\n`quorum` no-quorum-policy: [Quorum devices](#course=glossary/quorum-device) restore [quorum](#course=glossary/quorum).',
  );
  expect(link('quorum again')).toBe('quorum again');
  expect(termLinker('ko')('언펜싱과 펜싱은')).toBe(
    '[언펜싱](#course=glossary/unfencing)과 [펜싱](#course=glossary/fencing)은',
  );
});

test('every term occurs in the chapter that is said to teach it', () => {
  const missing = GLOSSARY.flatMap(({ name, chapter }) => {
    const prose = chapters.find(({ entry }) => entry.id === chapter)?.text.filter((block) => 'en' in block) ?? [];
    return LANGUAGES.filter(
      (language) => !prose.some((block) => block[language].toLowerCase().includes(name[language].toLowerCase())),
    ).map((language) => `${chapter}: ${name[language]}`);
  });
  expect(missing).toEqual([]);
});

/** The chapters that every cluster depends on, whatever service it runs. */
const CORE =
  `intro status resource stack nines net hosts-ssh first-cluster spof quorum nodes token property stonith constraint
  score move maintenance logs qdevice split fencing lvm`.split(/\s+/);

test.each(CORE)('the core chapter %s has three questions besides its experiments, one of them a diagnosis', (id) => {
  const questions = chapters.find(({ entry }) => entry.id === id)?.questions ?? [];
  expect(questions.length).toBeGreaterThanOrEqual(3);
  expect(questions.some((question) => 'show' in question)).toBe(true);
});

test('the heading of a Korean mistake is a noun phrase, since a sentence would read as an instruction', () => {
  expect(chapters.flatMap(({ mistakes }) => mistakes.ko.match(/^- \*\*.*?니다\.?\*\*/gm) ?? [])).toEqual([]);
});

describe.each(chapters)('$entry.id', ({ entry, text, explainers, questions, outputs }) => {
  test('the contents list its explainers and questions', () => {
    expect(idsOf(explainers)).toEqual(explainersOf(entry));
    expect(idsOf(questions)).toEqual([...entry.questions, ...entry.newQuestions]);
    expect(questions).not.toEqual([]);
  });

  test('the questions within its text ask for a command', () => {
    const asked = text.flatMap((block) => ('question' in block ? block.question : []));
    expect(idsOf(questions.filter((each) => 'task' in each))).toEqual(expect.arrayContaining(asked));
  });

  test('every note finds a line of its own in the recorded output', () => {
    const expectPlaced = (output = '', notes: readonly Note[]) =>
      expect(annotate(output, notes).flatMap(({ note }) => note?.at ?? [])).toEqual(notes.map(({ at }) => at));
    const shown = text.filter((block) => 'show' in block);
    expect(shown).not.toEqual([]);
    for (const [at, { notes }] of shown.entries()) expectPlaced(outputs.text[at], notes);
    for (const { id, evidence } of questions.filter((each) => 'show' in each))
      expectPlaced(outputs.questions[id], [evidence]);
  });

  test('the texts that are shown without Markdown have no bold type or links', () => {
    const plain = [
      ...text.flatMap((block) => ('notes' in block ? block.notes : [])),
      ...text.flatMap((block) => ('diagram' in block ? block.diagram : [])),
      ...explainers.flatMap(({ title, story, knob, question }) => [title, story, knob, question]),
      ...explainers.flatMap(({ settings }) => settings.map(({ because }) => because)),
      ...questions.flatMap((each) =>
        'task' in each ? [each.task, each.because] : [each.ask, ...each.choices, each.evidence],
      ),
    ];
    const outsideCode = plain.flatMap(({ ko, en }) => [ko, en]).map((each) => each.replace(/`[^`]*`/g, ''));

    expect(outsideCode.filter((each) => /\*\*|\]\(/.test(each))).toEqual([]);
  });

  test('its text places the figure of each explainer once', () => {
    const placed = text.flatMap((block) => ('figure' in block ? block.figure : []));
    expect(placed.sort()).toEqual(idsOf(explainers).sort());
  });

  test('the stops of each knob include every setting', () => {
    const valuesOf = (items: readonly { value: string }[]) => items.map(({ value }) => value);
    for (const { id, stops = [], settings } of explainers)
      expect(valuesOf(stops), id).toEqual(expect.arrayContaining(valuesOf(settings)));
  });

  test('it has a diagram or a figure', () => {
    expect(text.some((block) => 'diagram' in block || 'figure' in block)).toBe(true);
  });

  test('the text of its diagrams fits their boxes', () => {
    const diagrams = text.filter((block) => 'diagram' in block);
    const boxes = diagrams.flatMap((diagram) =>
      LANGUAGES.flatMap((language) => layoutDiagram(diagram, language).boxes),
    );
    expect(boxes.flatMap(({ lines, width }) => lines.filter((line) => labelWidth(line.text) > width - 4))).toEqual([]);
  });
});

test('a chapter requires only chapters that come before it in the learning order', () => {
  for (const [at, { id, requires }] of ENTRIES.entries())
    expect(idsOf(ENTRIES.slice(0, at)), id).toEqual(expect.arrayContaining(requires));
});
