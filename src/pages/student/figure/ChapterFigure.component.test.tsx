import { act, render, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import type { ComponentProps } from 'react';
import { beforeEach, expect, test, vi } from 'vitest';
import type { Explainer } from '../../../course/schema';
import type { FigureRequest, FigureRun } from '../../../engine/figures/figure-run';
import { asTranslated } from '../../../text/translated';
import { useSettings } from '../../shared/state/settings';
import { clearProgress, recordAnswer, useProgress } from '../course/progress';
import { cancelScenarios, runFigure } from '../course/scenario-worker';
import { ChapterFigure } from './ChapterFigure';

// The runs come from a worker.
vi.mock('../course/scenario-worker');

const setting = (value: string, gives: string) => ({ value, gives, because: asTranslated(`Because of ${value}.`) });

const EXPLAINER: Explainer = {
  id: 'port',
  title: asTranslated('A port'),
  after: 'bare',
  story: asTranslated('A port is opened.'),
  knob: asTranslated('Port'),
  control: 'choice',
  stops: ['22', '80', '443', '2224'].map((value) => ({ value, label: `port ${value}` })),
  draws: [],
  prepare: '',
  play: 'node2# firewall-cmd --add-port={{knob}}/tcp\nnode1# curl node2',
  question: asTranslated('Does it answer?'),
  gauge: { kind: 'works' },
  settings: [setting('22', 'no'), setting('443', 'no'), setting('80', 'yes')],
};

const runOf = ({ value }: FigureRequest): FigureRun => ({
  recording: null,
  events: [],
  reading: value === '80' ? 'yes' : 'no',
  outputs: ['success', `output of ${value}`],
});

const observers = new Set<(entries: { isIntersecting: boolean }[]) => void>();

const scroll = (isIntersecting: boolean) =>
  act(() => {
    for (const observer of observers) observer([{ isIntersecting }]);
  });

function show(props: Partial<ComponentProps<typeof ChapterFigure>> = {}) {
  const rendered = render(<ChapterFigure explainer={EXPLAINER} {...props} />);
  scroll(true);
  return rendered;
}

const press = (name: string) => userEvent.click(screen.getByRole('button', { name }));
const turnTo = (value: string) => userEvent.click(screen.getByRole('radio', { name: `port ${value}` }));
const output = () => document.querySelector('[data-transcript]');
const result = () => document.querySelector('[data-result]');
const card = () => useProgress.getState().cards.port;
const simulated = () => vi.mocked(runFigure).mock.calls.map(([{ value }]) => value);

/** Returns a function that lets the next run end. */
function holdNextRun(): () => Promise<void> {
  let release = () => {};
  vi.mocked(runFigure).mockImplementationOnce(
    (request) =>
      new Promise((resolve) => {
        release = () => resolve(runOf(request));
      }),
  );
  return () => act(async () => release());
}

beforeEach(() => {
  observers.clear();
  vi.stubGlobal(
    'IntersectionObserver',
    class {
      constructor(listener: (entries: { isIntersecting: boolean }[]) => void) {
        observers.add(listener);
      }
      observe() {}
      disconnect() {}
    },
  );
  vi.resetAllMocks();
  vi.mocked(runFigure).mockImplementation(async (request) => runOf(request));
  useSettings.setState({ language: 'en' });
  clearProgress();
});

test('simulates nothing out of sight, and then the shown stop before its neighbours', async () => {
  render(<ChapterFigure explainer={EXPLAINER} />);
  expect(output()).toHaveTextContent('node2# firewall-cmd --add-port=80/tcp');
  expect(simulated()).toEqual([]);

  scroll(true);

  await waitFor(() => expect(simulated()).toEqual(['80', '22', '443', '2224']));
});

test('drops its waiting runs when it is scrolled away, and frees the worker when it is gone', async () => {
  const release = holdNextRun();
  const { unmount } = show();
  expect(screen.getByText('Simulating…')).toBeInTheDocument();

  scroll(false);
  await release();
  expect(simulated()).toEqual(['80']);
  expect(cancelScenarios).not.toHaveBeenCalled();

  unmount();
  expect(cancelScenarios).toHaveBeenCalledOnce();
});

test('one click predicts, and then every stop plays without counting again', async () => {
  show();
  await press('Yes');

  await waitFor(() => expect(result()).toHaveTextContent('Does it answer? Yes Correct.Because of 80.'));
  expect(output()).toHaveTextContent('output of 80');

  await turnTo('2224');
  expect(output()).toHaveTextContent('output of 2224');
  expect(result()).toHaveTextContent(/^Does it answer\? No$/);
  expect(card()).toMatchObject({ passed: true, turn: 1 });
  expect(useProgress.getState().marks.port).toEqual([true]);
});

test('without a picture it is no figure, and each command stands above its output', async () => {
  show({ isReference: true });

  await waitFor(() => expect(output()).toHaveTextContent('--add-port=22/tcpsuccessnode1# curl node2output of 22'));
  expect(screen.queryByRole('figure')).toBeNull();
  expect(screen.queryByRole('slider')).toBeNull();
});

test('after a skip the other stops play, and the asked one stays covered', async () => {
  show();
  await press('Skip');
  await waitFor(() => expect(result()).toHaveTextContent('Because of 22.'));

  await turnTo('80');

  expect(output()).toHaveTextContent(/80\/tcpnode1# curl node2$/);
  expect(result()).toBeEmptyDOMElement();
  expect(card()).toBeUndefined();
});

test('an answer is recorded once, though the reader leaves before its run arrives', async () => {
  const release = holdNextRun();
  const { unmount } = show();

  await press('Yes');
  unmount();
  await release();

  await waitFor(() => expect(useProgress.getState().marks.port).toEqual([true]));
});

test('an answer that comes before the run is graded when the run arrives', async () => {
  const release = holdNextRun();
  show();

  await press('Yes');
  expect(card()).toBeUndefined();
  await release();

  expect(card()?.passed).toBe(true);
});

test('a wrong prediction is answered, and is kept for a review', async () => {
  show();
  await press('No');
  await waitFor(() => expect(result()).toHaveTextContent('Yes Your prediction was different: No.'));
  expect(card()).toMatchObject({ passed: false, turn: 0 });
});

test('only a question about nodes says that several can be chosen', () => {
  const { unmount } = show();
  expect(screen.getByRole('group', { name: 'Predict: Does it answer?' })).toBeInTheDocument();
  unmount();

  show({ explainer: { ...EXPLAINER, gauge: { kind: 'quorate', nodes: 2 } } });

  expect(screen.getByRole('group', { name: /Choose all that apply\.$/ })).toBeInTheDocument();
});

test.each([true, false])('a prediction is not asked again in its chapter (correct: %s)', async (isRight) => {
  recordAnswer('port', 0, isRight);
  show();

  await turnTo('80');

  expect(output()).toHaveTextContent('output of 80');
  expect(screen.queryByRole('button', { name: 'Skip' })).toBeNull();
});

test('a review asks the next setting, and locks the knob until the answer', async () => {
  recordAnswer('port', 0, true);
  show({ isReview: true });
  expect(screen.getByRole('radio', { name: 'port 22' })).toBeChecked();
  expect(screen.getByRole('radio', { name: 'port 80' })).toBeDisabled();

  await press('No');

  await waitFor(() => expect(screen.getByRole('radio', { name: 'port 80' })).toBeEnabled());
  expect(useProgress.getState().marks.port).toEqual([true, true]);
});

test('beside a lab it plays at once, and offers no terminal', async () => {
  show({ isReference: true });

  await waitFor(() => expect(output()).toHaveTextContent('output of 22'));
  expect(screen.queryByText('Open in the terminal')).toBeNull();
});

test('the terminal is offered the end of the shown stop, but not of a covered one', async () => {
  const onTerminal = vi.fn();
  show({ onTerminal });
  await waitFor(() => expect(simulated()).toHaveLength(4));
  expect(screen.queryByText('Open in the terminal')).toBeNull();

  await turnTo('443');
  await press('Open in the terminal');

  expect(onTerminal).toHaveBeenCalledWith({ explainer: EXPLAINER, value: '443', position: Number.POSITIVE_INFINITY });
});

test('a failure is reported, and can be retried', async () => {
  vi.mocked(runFigure).mockRejectedValueOnce(new Error('the download failed'));
  show({ isReference: true });
  expect(await screen.findByRole('alert')).toHaveTextContent('The simulation failed to run.');

  await press('Try again');

  await waitFor(() => expect(output()).toHaveTextContent('output of 22'));
  expect(screen.queryByRole('alert')).toBeNull();
});
