import { parts } from 'virtual:labs';
import { act, cleanup, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { attemptPolicy } from '../../../engine/policy/attempt-policy';
import type { Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import type { World } from '../../../world/world';
import { parseSections } from '../../shared/markdown/blocks';
import { useActivitiesEnded } from '../../shared/state/activity';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { usePresentedStep } from '../classroom/presenting';
import { GoalCount } from './GoalCount';
import { LabText } from './LabText';
import { showResult, useResultView } from './result-view';
import { forgetPlaces } from './steps/place';
import TestRules from './TestRules';
import { useLabText } from './use-lab-text';

// The text comes from the engine's worker.
vi.mock('./use-lab-text');

const GUIDE = `The story.
## 1. Build
<!-- goals: built -->
How to build.

<details><summary>Solution</summary>

~~~sh node1
pcs cluster start --all
~~~

</details>

## 2. Break
<!-- goals: broken -->
What will happen?

<!-- question -->

It fails over.
## 3. Predict
<!-- goals: guess -->

<!-- question -->

The explanation.
## 4. Test
`;

const both = (text: string) => ({ en: text, ko: text });

function labWith(met: string[], rest: Partial<LabView> = {}, guessLevel: Goal['level'] = 'extended'): LabView {
  const goals: Goal[] = [
    { id: 'built', level: 'required', latched: false, text: both('It is built.') },
    { id: 'broken', level: 'required', latched: false, text: both('It is broken.') },
    { id: 'guess', level: guessLevel, latched: false, text: both('How many?'), question: { choices: ['1', '2'] } },
    { id: 'safe', level: 'required', latched: false, text: both('It stays safe.'), guard: true },
  ];
  const verdicts = goals.map(
    ({ id }) => ({ goal: id, verdict: met.includes(id) ? 'met' : 'unmet', reason: both(`Advice on ${id}.`) }) as const,
  );

  return { id: 'lab', machines: [], goals, verdicts, hints: [], exam: null, ...rest };
}

const button = (name: string | RegExp) => screen.getByRole('button', { name });
const press = (name: string | RegExp) => userEvent.click(button(name));

async function openAt(item: RegExp, lab = labWith(['safe'])) {
  const view = render(<LabText lab={lab} />);
  await press(/^(All steps|Section \d)/);
  await userEvent.click(await screen.findByRole('menuitem', { name: item }));
  return view;
}

beforeEach(({ task }) => {
  useSettings.setState({ language: 'en' });
  useSession.setState({ activity: task.name });
  useActivitiesEnded.setState((count) => count + 1);
  forgetPlaces(() => true);
  useSession.setState(({ view }) => ({ view: { ...view, labId: 'lab' } }));
  vi.mocked(useLabText).mockReturnValue(parseSections(GUIDE));
});

test('the overview leads to the first step, which shows only its own text and goal', async () => {
  render(<LabText lab={labWith(['safe'])} />);
  expect(screen.getByText('The story.')).toBeVisible();

  await press('Next: Build');
  expect(screen.getByRole('heading', { name: 'Build' })).toHaveFocus();
  expect(screen.getByText('The story.')).not.toBeVisible();
  expect(screen.getByRole('listitem')).toHaveTextContent(/It is built.*Advice on built/);
  expect(screen.queryByRole('button', { name: 'Test my cluster' })).toBeNull();
});

test('the way on stands out once the step is done, and the list of steps says so', async () => {
  const { rerender } = await openAt(/Build/);
  expect(button('Next: Break')).not.toHaveClass('primary');

  rerender(<LabText lab={labWith(['safe', 'built'])} />);
  expect(button('Next: Break')).toHaveClass('primary');

  await press(/^All steps/);
  expect(screen.getByRole('menuitem', { name: /Build/ })).toHaveTextContent('Done');
});

test('a presenter’s remote turns from the result to its command’s step', () => {
  render(<LabText lab={labWith(['safe'])} />);
  act(showResult);
  act(() => usePresentedStep.setState({ step: 1 }));

  expect(useResultView.getState().isWanted).toBe(false);
  expect(screen.getByRole('heading', { name: 'Break' })).toBeVisible();
});

test('a solution begins as a hint that gives nothing away', async () => {
  const { container } = await openAt(/Build/);
  expect(container).not.toHaveTextContent('pcs');

  await press('Hint: which commands?');
  expect(container).toHaveTextContent('pcs cluster start');
  expect(container).not.toHaveTextContent('--all');
});

test('a question hides what would answer it, and repeats the guess as text', async () => {
  await openAt(/Break/);
  expect(screen.queryByText('It fails over.')).toBeNull();
  expect(screen.getByText(/It is broken/)).not.toBeVisible();

  await userEvent.type(screen.getByRole('textbox'), '<b>no</b>{Enter}');
  expect(screen.getByText('You said: <b>no</b>')).toHaveFocus();
  expect(screen.getByText('It fails over.')).toBeVisible();
  expect(screen.getByText(/It is broken/)).toBeVisible();
});

test('a lab keeps its step and answers while another is open, and shows them before it is graded again', async () => {
  const switchTo = (labId: string) => {
    useSession.setState(({ view }) => ({ activity: labId, view: { ...view, labId } }));
    useActivitiesEnded.setState((count) => count + 1);
  };
  const visitOther = async () => {
    cleanup();
    switchTo('other');
    await openAt(/Build/, labWith(['safe'], { id: 'other' }));
    cleanup();
    switchTo('lab');
    render(<LabText lab={labWith([], { verdicts: [] })} />);
  };
  await openAt(/Break/);
  await userEvent.type(screen.getByRole('textbox'), 'it mo');

  await visitOther();
  expect(screen.getByRole('heading', { name: 'Break' })).toBeVisible();
  await userEvent.type(screen.getByRole('textbox'), 'ves{Enter}');

  await visitOther();
  expect(screen.getByText('You said: it moves')).toBeVisible();
});

test('a choice that isn’t submitted is kept, until another answer is given in the terminal', async () => {
  await openAt(/Predict/);
  await userEvent.click(screen.getByRole('radio', { name: '2' }));
  cleanup();
  useActivitiesEnded.setState((count) => count + 1);

  const { rerender } = render(<LabText lab={labWith(['safe'])} />);
  expect(screen.getByRole('radio', { name: '2' })).toBeChecked();

  rerender(<LabText lab={labWith(['safe'], { answers: { guess: '1' } })} />);
  expect(screen.getByRole('radio', { name: '1' })).toBeChecked();
});

test('doing the work makes its question needless', async () => {
  await openAt(/Break/, labWith(['safe', 'built', 'broken']));

  expect(screen.getByText('It fails over.')).toBeVisible();
  expect(button('Next: Predict')).toHaveClass('primary');
});

test('an optional question can be skipped', async () => {
  await openAt(/Predict/);
  await press('Skip the question');

  expect(screen.getByText('The explanation.')).toBeVisible();
  expect(button('Next: Test')).toHaveClass('primary');
});

test('a required question has to be answered', async () => {
  await openAt(/Predict/, labWith(['safe'], {}, 'required'));

  expect(screen.getByText('Answer the question to go on.')).toBeVisible();
  expect(screen.queryByRole('button', { name: /^(Skip|Next)/ })).toBeNull();
});

test('a broken guard, a lost goal and an interruption show in any step', async () => {
  const { rerender } = await openAt(/Predict/, labWith([]));
  expect(screen.getByText('Advice on safe.')).toBeVisible();

  const undone = { goal: 'built', kind: 'undone', machine: 'node1', line: 'rm -r /etc' } as const;
  rerender(<LabText lab={labWith(['safe'], { ticks: [undone, { goal: 'broken', kind: 'kept' }] })} />);
  expect(screen.getByText('rm -r /etc')).toBeVisible();
  expect(screen.getByText(/must hold again/)).toBeVisible();
});

test('a long text without steps pins the next goal, and unfolds the others', async () => {
  vi.mocked(useLabText).mockReturnValue(parseSections('Do it. '.repeat(100)));
  render(<LabText lab={labWith(['safe', 'built'])} />);
  expect(screen.getByRole('listitem')).toHaveTextContent('It is broken.');

  await press('More goals');
  expect(screen.getAllByRole('listitem')).toHaveLength(4);
});

test.each([
  ['of prose', 'Do it.'],
  ['with a command', 'Read the order.\n\n~~~sh node1\ncat order.txt\n~~~'],
])('a brief text %s shows all goals', (_, text) => {
  vi.mocked(useLabText).mockReturnValue(parseSections(text));
  render(<LabText lab={labWith(['safe'])} />);

  expect(screen.getAllByRole('listitem')).toHaveLength(4);
});

const CHECKING = { goal: 'built', verdict: 'unsettled', isChecking: true, reason: both('') } as const;

test.each<[string, Partial<LabView>, string]>([
  ['is being checked after a reload', { verdicts: [CHECKING] }, 'Checking…'],
  ['was met and is checked again', { verdicts: [CHECKING], ticks: [{ goal: 'built', kind: 'kept' }] }, '1 of 2'],
  ['is unmet', {}, '0 of 2'],
])('the count while a goal %s', (_, state, shown) => {
  render(<GoalCount lab={labWith([], state)} />);

  expect(screen.getByRole('status')).toHaveTextContent(shown);
});

test('a full count says that a guard is broken', () => {
  const { rerender } = render(<GoalCount lab={labWith(['built', 'broken'])} />);
  expect(screen.getByRole('status')).toHaveTextContent('2 of 2 · 1 condition broken');

  rerender(<GoalCount lab={labWith(['built', 'broken', 'safe'])} />);
  expect(screen.getByRole('status')).toHaveTextContent('2 of 2 · 3/4 pts');
});

test('the count stays, and says so, while the goals are checked again', () => {
  const { rerender } = render(<GoalCount lab={labWith(['built'], { isRechecking: true })} />);
  expect(screen.getByRole('status')).toHaveTextContent('1 of 2');
  expect(screen.getByText('Checking…')).toBeInTheDocument();

  rerender(<GoalCount lab={labWith(['built'])} />);
  expect(screen.queryByText('Checking…')).toBeNull();
});

test('the count on slides says that a ticked goal no longer holds', () => {
  const { view } = useSession.getState();
  onTestFinished(() => useSession.setState({ view }));
  useSession.setState({ view: { ...view, labs: parts, labId: 'whole-course--lvm--slides' } });
  render(<GoalCount lab={labWith(['broken', 'safe'], { ticks: [{ goal: 'built', kind: 'kept' }] })} />);

  expect(screen.getByRole('status')).toHaveTextContent('2 of 2 · 1 not met right now');
});

test('slides unfold the goals of all their sections', async () => {
  const { view } = useSession.getState();
  onTestFinished(() => useSession.setState({ view }));
  useSession.setState({ view: { ...view, labs: parts, labId: 'whole-course--lvm--slides' } });
  await openAt(/Build/);
  expect(screen.getByText(/It is broken/)).not.toBeVisible();

  await press('More goals');
  expect(screen.getByText(/It is broken/)).toBeVisible();
});

test("the test's trials and rules are stated at the end of the text, and no earlier", async () => {
  const trials = ['restart', 'weaknesses'].map((id) => ({ id, title: both(`Trial ${id}.`), weight: 0 }));
  await openAt(/Test/, labWith(['safe'], { trials }));

  await userEvent.click(await screen.findByText('What the test requires'));
  expect(screen.getByText('Trial restart.')).toBeVisible();
  expect(screen.getByText(/Monitor every resource and fence device/)).toBeVisible();

  await press(/^All steps/);
  await userEvent.click(await screen.findByRole('menuitem', { name: /Build/ }));
  expect(screen.queryByText('What the test requires')).toBeNull();
});

test.each([{ mode: 'challenge' }, { delivery: 'server' }] as const)('%j states only the general rules', (attempt) => {
  const { view } = useSession.getState();
  const policy = attemptPolicy({ progress: { id: 'lab' } as World['lab'], ...attempt });
  useSession.setState({ view: { ...view, policy } });
  onTestFinished(() => useSession.setState({ view }));

  render(
    <TestRules trials={['restart', 'weaknesses'].map((id) => ({ id, title: both(`Trial ${id}.`), weight: 0 }))} />,
  );

  expect(screen.getByText(/Monitor every resource and fence device/)).toBeInTheDocument();
  expect(screen.queryByText('Trial restart.')).toBeNull();
});
