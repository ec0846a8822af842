import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { Guess } from './Guess';
import { stepMessages } from './messages';
import { Solution } from './Solution';
import { type PlayedStep, StepPlayer } from './StepPlayer';

const t = stepMessages.en;
const STEPS: PlayedStep[] = [
  { title: 'Build', state: 'done', content: 'how to build' },
  { title: 'Break', state: 'open', content: 'how to break' },
  { title: 'Test', state: 'reading', content: 'how to test' },
];

const visible = (element: ReactElement) => renderToStaticMarkup(element).replace(/<div hidden="">.*?<\/div>/g, '');
const player = (open: number, furthest = open, steps = STEPS) =>
  visible(<StepPlayer t={t} overview="the story" steps={steps} open={open} furthest={furthest} onOpen={() => {}} />);
const buttonsOf = (html: string) =>
  [...html.matchAll(/<button.*?<\/button>/g)].map(([button]) => button.replace(/<[^>]*>/g, '').trim());
const changed = (change: Partial<PlayedStep>, at: number) =>
  STEPS.map((step, index) => (index === at ? { ...step, ...change } : step));

test('the first step follows the overview, and later steps are only named', () => {
  const html = player(0);
  expect(html).toMatch(/^the story.*aria-current="step"><h2[^>]*>Build<\/h2><div>how to build.*Break.*Test/);
  expect(html).not.toMatch(/how to (break|test)/);
  expect(buttonsOf(html)).toEqual(['Next']);
});

test('earlier steps and the overview are folded, and a tick has a name', () => {
  const html = player(1);
  expect(html).toMatch(/<details[^>]*><summary>Overview<\/summary>the story/);
  expect(html).toMatch(/aria-label="Done".*Build<\/button>/);
  expect(html).not.toContain('how to build');
  expect(buttonsOf(player(0, 2))).toEqual(['Next', 'Break', 'Test']);
});

test('the way on stands out once the step is done, and waits for an answer', () => {
  expect(player(0)).toContain('class="button primary">Next<');
  expect(player(1)).toContain('class="quiet-button">Next<');
  expect(buttonsOf(player(1, 1, changed({ isWaiting: true }, 1)))).toEqual(['Build']);
  expect(buttonsOf(player(2))).not.toContain('Next');
});

test('a folded step says what undid it', () => {
  const steps = changed({ state: 'open', alert: 'undone by rm' }, 0);
  expect(player(1, 1, steps)).toMatch(/aria-label="Not done".*undone by rm/);
  expect(player(0, 1, steps)).not.toContain('undone by rm');
});

test('a question takes an answer, and then repeats it as text', () => {
  expect(buttonsOf(visible(<Guess t={t} given={undefined} onGiven={() => {}} />))).toEqual([
    'Note my answer',
    'I don’t know',
  ]);
  expect(visible(<Guess t={t} given="<b>no</b>" onGiven={() => {}} />)).toContain('You said: &lt;b&gt;no');
});

test('a solution begins as a hint that gives nothing away', () => {
  const blocks = [{ kind: 'command', commands: [{ machine: 'node1', text: 'pcs node standby' }] }] as const;
  const html = visible(
    <Solution shown="nothing" show={() => {}} t={t} blocks={blocks}>
      pcs node standby
    </Solution>,
  );
  expect(buttonsOf(html)).toEqual(['Hint: which commands?']);
  expect(html).not.toContain('pcs');
});
