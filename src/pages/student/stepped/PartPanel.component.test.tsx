import { parts } from 'virtual:labs';
import { act, render, renderHook, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { readSyllabus } from '../../../course/syllabus/read';
import type { Marks } from '../../../engine/persistence/marks';
import { partNamed } from '../../../engine/steps/whereabouts';
import { EMPTY_VIEW, type LabView, type PublicView } from '../../../engine/view';
import { asTranslated } from '../../../text/translated';
import type { HistoryEntry } from '../../../world/history';
import { ASSIGNABLE_LABS } from '../../shared/assignable-labs';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { keepStrayKeys, takeKeptKeys } from '../../shared/terminals/kept-keys';
import { useProgress } from '../course/progress';
import { useSyllabus } from '../syllabus/state';
import GoOnButton from './GoOnButton';
import PartLinks from './PartLinks';
import PartPanel from './PartPanel';
import { closeRefusal } from './refusal-state';
import { closeQuestion } from './state';

const answers = vi.hoisted(() => new Map<string, unknown>());
const ask = vi.hoisted(() => vi.fn(async (request: string, _params: unknown) => answers.get(request)));
vi.mock('../../shared/state/engine', () => ({ engine: () => ({ ask }) }));

const SLIDES = 'whole-course--iscsi--slides';
const EXERCISE = 'whole-course--iscsi';
const begun = (begunAt: number, done = false) => ({ met: 0, of: 1, done, examPassed: done, begunAt });

function show(id: string, marks: Marks, more: Partial<PublicView> = {}): void {
  const part = partNamed(parts, id) ?? expect.unreachable();
  useSession.setState({ view: { ...EMPTY_VIEW, labs: parts, labId: id, marks, ...more } });

  render(
    <PartPanel part={part}>
      <p>Own text</p>
      <PartLinks part={part} />
      <GoOnButton part={part} />
    </PartPanel>,
  );
}

const press = async (name: string | RegExp) => userEvent.click(await screen.findByRole('button', { name }));
const requests = () => ask.mock.calls.map(([request]) => request);

beforeEach(() => {
  useSettings.setState({ language: 'en' });
  closeQuestion();
  closeRefusal();
  ask.mockClear();
  answers.set('step.running', []).set('step.goOn', []).set('step.text', '# Title\n\nThe other text');
});

test('the slides are read during the exercise without leaving its machines', async () => {
  show(EXERCISE, { [EXERCISE]: begun(1) });
  await press('Slides');

  expect(await screen.findByText('The other text')).toBeVisible();
  expect(screen.getByText('Own text')).not.toBeVisible();
  expect(ask.mock.calls).toEqual([['step.text', { lab: SLIDES, language: 'en' }]]);
});

test('a refused exercise says what is missing, and offers its checkpoint', async () => {
  answers.set('step.goOn', [{ kind: 'unfinished', goal: asTranslated('The disk is shared.') }]);
  show(SLIDES, { [SLIDES]: begun(1) });
  await press('Begin the exercise');

  expect(await screen.findByRole('alert')).toHaveTextContent(/goals of the slides.*To do: The disk is shared/);
  await press('Or begin it at its checkpoint');
  await press('Catch up');
  expect(ask).toHaveBeenLastCalledWith('step.catchUp', expect.objectContaining({ lab: EXERCISE }));
});

test('a refusal drops each goal of the slides that is met, and ends with the last', async () => {
  const goals = ['shared', 'fenced'].map(
    (id) => ({ id, level: 'required', latched: false, text: asTranslated(id) }) as const,
  );
  const labWith = (...met: string[]): LabView => ({
    id: SLIDES,
    machines: [],
    goals,
    verdicts: goals.map(({ id, text }) => ({ goal: id, verdict: met.includes(id) ? 'met' : 'unmet', reason: text })),
    hints: [],
    exam: null,
  });
  const meet = (...met: string[]) =>
    act(() => useSession.setState(({ view }) => ({ view: { ...view, lab: labWith(...met) } })));
  answers.set(
    'step.goOn',
    goals.map(({ text }) => ({ kind: 'unfinished', goal: text })),
  );
  show(SLIDES, { [SLIDES]: begun(1) }, { lab: labWith() });
  await press('Begin the exercise');
  expect(await screen.findByRole('alert')).toHaveTextContent(/shared.*fenced/);

  meet('shared');
  expect(screen.getByRole('alert')).not.toHaveTextContent('shared');
  meet('shared', 'fenced');
  expect(screen.queryByRole('alert')).toBeNull();
});

test('a refusal that only another attempt can check says when it is out of date', async () => {
  answers.set('step.goOn', [{ kind: 'down', goal: asTranslated('website') }]);
  show(SLIDES, { [SLIDES]: begun(1) });
  await press('Begin the exercise');
  expect(await screen.findByRole('alert')).not.toHaveTextContent('before your latest commands');

  const typed = { kind: 'command.typed', facts: { line: 'pcs resource enable website' } } as HistoryEntry;
  act(() => useSession.setState({ history: [typed] }));
  expect(screen.getByRole('alert')).toHaveTextContent('before your latest commands');
});

test('the first step names its edition, and it and the title lead to the other', async () => {
  const edition = renderHook(() => useProgress().edition).result;
  show('whole-course--machines', {});
  expect(screen.getByText(/For the slides’ first edition/)).toBeVisible();

  await press('Switch to the 2025 edition');
  expect(ask).toHaveBeenLastCalledWith('lab.open', expect.objectContaining({ lab: 'whole-course-2025' }));
  expect(edition.current).toBe(2025);

  await press('The whole course on your own cluster');
  await userEvent.click(await screen.findByText('2025 edition'));
  expect(requests().filter((request) => request === 'lab.open')).toHaveLength(2);
});

function assign(lab: string): void {
  const files = { 'course.yaml': `title: Week\ndays: [{activities: [{lab: ${lab}}]}]` };
  useSyllabus.setState({ syllabus: readSyllabus(files, ASSIGNABLE_LABS) });
  onTestFinished(() => useSyllabus.setState({ syllabus: null }));
}

test('an assigned edition offers no switch at its first step', () => {
  assign('whole-course');
  show('whole-course--machines', {});

  expect(screen.getByText(/For the slides’ first edition/)).toBeVisible();
  expect(screen.queryByRole('button', { name: /Switch to/ })).toBeNull();
});

test('every part of the other edition says that it counts for nothing, and leads back', async () => {
  assign('whole-course-2025');
  show(EXERCISE, {});

  expect(screen.getByText(/doesn’t count for it/)).toBeVisible();
  await press('Switch to the 2025 edition');
  expect(ask).toHaveBeenLastCalledWith('lab.open', expect.objectContaining({ lab: 'whole-course-2025' }));
});

test('skipping the exercise that builds the machines offers the checkpoint', async () => {
  const id = 'whole-course--machines';
  const lab: LabView = { id, machines: ['node1'], goals: [], verdicts: [], hints: [], exam: null };
  show(id, {}, { lab });
  await press('Skip this exercise');

  expect(await screen.findByRole('dialog')).toHaveTextContent('Catch up at “The first cluster” (slides)?');
  expect(requests()).not.toContain('step.goOn');
});

test('a running program is named before going on ends it', async () => {
  answers.set('step.running', [{ kind: 'job', machine: 'node2', command: 'vi notes' }]);
  show(SLIDES, { [SLIDES]: begun(1) });
  await press('Begin the exercise');

  expect(await screen.findByRole('dialog')).toHaveTextContent('node2# vi notes');
  expect(requests()).not.toContain('step.goOn');
  await press('Go on');
  expect(requests()).toContain('step.goOn');
});

test('an earlier part says so, and asks before it replaces later work', async () => {
  show(SLIDES, { [SLIDES]: begun(1), [EXERCISE]: begun(2) });
  expect(screen.getByRole('status')).toHaveTextContent('keep their own machines');

  await press('Begin the exercise');
  await press('Open it as I left it');
  expect(requests()).toEqual(['step.running', 'lab.open']);
});

test('the list tells how steps were passed, and a later one is opened only by catching up', async () => {
  const marks = { [EXERCISE]: begun(2), 'whole-course--cluster': begun(1, true), acl: begun(0, true) };
  const taken = asTranslated('My machines before catching up: Access control lists');
  show(EXERCISE, marks, { hasWork: true, clusters: [{ id: 'cluster:1', name: taken }] });
  await press(/^Steps of the course/);

  expect(await screen.findByRole('menuitem', { name: /first cluster/ })).toHaveTextContent(/Passed$/);
  const later = screen.getByRole('menuitem', { name: /Access control/ });
  expect(later).toHaveTextContent('Passed as a separate lab');

  await userEvent.click(later);
  expect(screen.getByRole('dialog')).toHaveTextContent(
    /earn nothing.*“My machines before catching up: Access control lists \(2\)”/,
  );
  expect(requests()).toEqual([]);

  await userEvent.click(screen.getByRole('radio', { name: 'Exercise' }));
  await press('Catch up');
  expect(ask).toHaveBeenLastCalledWith('step.catchUp', expect.objectContaining({ lab: 'whole-course--acl' }));
});

test.each([
  [true, 'Go on with my machines'],
  [false, 'Catch up'],
])('with the exercise passed: %s, the main way to the very next step is “%s”', async (isPassed, main) => {
  show(EXERCISE, { [EXERCISE]: begun(1, isPassed) }, { hasWork: true });
  await press(/^Steps of the course/);
  const steps = await screen.findAllByRole('menuitem');
  const open = steps.indexOf(screen.getByRole('menuitem', { name: /Shared disks over iSCSI/ }));
  await userEvent.click(steps[open + 1] ?? expect.unreachable());

  expect(screen.getByRole('dialog').querySelector('.primary')).toHaveTextContent(main);
});

test('a line that is typed right after the click is kept, however long the engine takes to answer', async () => {
  const running = Promise.withResolvers<never[]>();
  answers.set('step.running', running.promise);
  useSession.setState({ entering: false });
  keepStrayKeys(() => {});
  takeKeptKeys();
  show(SLIDES, { [SLIDES]: begun(1) });

  await press('Begin the exercise');
  await userEvent.keyboard('pcs status{Enter}');
  await act(async () => running.resolve([]));

  expect(takeKeptKeys()).toBe('pcs status\r');
  expect(requests()).toEqual(['step.running', 'step.goOn']);
});
