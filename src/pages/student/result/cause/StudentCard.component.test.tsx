import { act, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { beforeEach, expect, test, vi } from 'vitest';
import type { Command } from '../../../../analysis/diagnosis/cause';
import type { Card } from '../../../../explain/card';
import { engine } from '../../../shared/state/engine';
import { useSession } from '../../../shared/state/session';
import { useSettings } from '../../../shared/state/settings';
import { showResult, useResultView } from '../../lab/result-view';
import type { HintPart } from './CardHint';
import { StudentCard } from './StudentCard';

// The engine runs in a worker, and the terminals need a canvas.
vi.mock('../../../shared/state/engine');
vi.mock('../../../shared/terminals/pool', () => ({ existingTerminal: () => undefined }));

const both = (text: string) => ({ en: text, ko: text });

const DISCARD = { machine: 'node1', text: 'drbdadm connect --discard-my-data r0' };
const CARD: Card = {
  kind: 'line',
  title: both('An order is missing.'),
  seen: both('The site lists two orders.'),
  rule: both('The newer copy need not be the complete one.'),
  lines: [{ ...DISCARD, number: 7, entered: DISCARD }],
};
const UNKNOWN: Card = { kind: 'unknown', title: CARD.title, seen: CARD.seen, lines: [] };

const TAKEN_BACK = { commands: 4, answers: 0, hasOtherActions: false };

const ask = vi.fn();

async function show(
  card: Card,
  { loss = null as Command | null, trial = '', shown = undefined as HintPart | undefined } = {},
) {
  ask.mockImplementation(async (request) => (request === 'line.find' ? TAKEN_BACK : loss));
  render(<StudentCard card={card} trial={trial || undefined} shown={shown} />);
  await userEvent.tab();
}

const button = (name: string) => screen.queryByRole('button', { name });

beforeEach(() => {
  useSettings.setState({ language: 'en' });
  ask.mockReset();
  vi.mocked(engine, { partial: true }).mockReturnValue({ ask });
});

test('what was seen and its command come first, then the idea and the line', async () => {
  await show({ ...CARD, look: { machine: 'host', text: 'curl shop/orders' } });

  expect(screen.getByRole('article')).toHaveTextContent(
    /^An order is missing.The site lists two orders.*Type it for mecurl shop\/ordersThe newer copy.*node1# drbdadm/,
  );
});

test('a card without a cause shows what was seen, and offers nothing that it cannot do', async () => {
  await show(UNKNOWN);

  expect(screen.getByText('The site lists two orders.')).toBeVisible();
  expect(screen.queryByRole('button')).toBeNull();
});

test('the failed trial is played from the card', async () => {
  await show(CARD, { trial: 'stale' });
  await userEvent.click(screen.getByRole('button', { name: 'Watch my cluster fail' }));

  expect(ask).toHaveBeenCalledWith('lab.watch', { trial: 'stale' });
});

test('going back leaves the result, and tells the way to the later work', async () => {
  showResult();
  await show(CARD, { loss: DISCARD });
  expect(screen.getAllByText(/drbdadm connect/)).toHaveLength(1);

  await userEvent.click(screen.getByRole('button', { name: 'Go back to before this line' }));
  expect(ask).toHaveBeenCalledWith('loss.undo', { blamed: DISCARD });
  expect(useResultView.getState().isWanted).toBe(false);
  expect(useSession.getState().notice?.()).toContain('Undo returns to your later work');
});

test.each([
  ['idea', /Look at the connection.node2 stands alone.$/],
  ['command', /Look at the connection.node2 stands alone.*drbdadm connect r0/],
] as const)('the hint is shown up to its %s', async (shown, text) => {
  const commands = [{ machine: 'node2', text: 'drbdadm connect r0' }];
  const repair = { nudge: both('Look at the connection.'), text: both('node2 stands alone.'), commands };
  await show({ ...UNKNOWN, repair }, { shown });

  expect(screen.getByRole('article')).toHaveTextContent(text);
});

test('a card that says to undo has the button, and tells what it takes back', async () => {
  const undoBefore = { ...DISCARD, entryId: 12 };
  const repair = { text: both('Undo to before it.'), commands: [], undoBefore };
  await show({ ...CARD, repair }, { shown: 'idea' });
  expect(await screen.findByText('This also takes back 4 other commands. Undo brings your work back.')).toBeVisible();
  expect(screen.getByRole('article')).toHaveTextContent(/press “Go back to before this line”/);

  await userEvent.click(screen.getByRole('button', { name: 'Go back to before this line' }));
  expect(ask).toHaveBeenCalledWith('line.undo', { line: undoBefore });
});

test('the way back also tells of an answer and a fault that came after the card', async () => {
  await show(CARD, { loss: DISCARD });
  await screen.findByText(/4 other commands/);

  ask.mockResolvedValue({ commands: 0, answers: 1, hasOtherActions: true });
  act(() => useSession.setState(({ view }) => ({ view: { ...view, undo: { label: 'lab answer gone', count: 7 } } })));

  expect(await screen.findByText(/^You lose the answer .* such as a fault/)).toBeVisible();
});

test('going back over a paste names its first line', async () => {
  await show(CARD, { loss: DISCARD });
  ask.mockResolvedValue({ machine: 'node1', text: 'drbdadm disconnect r0' });

  await userEvent.click(screen.getByRole('button', { name: 'Go back to before this line' }));
  expect(useSession.getState().notice?.()).toContain('undone together, so you are back before “drbdadm disconnect r0”');
});

test('a card quotes the line that lost data if it has none of its own', async () => {
  await show(UNKNOWN, { loss: DISCARD });

  expect(screen.getByRole('article')).toHaveTextContent(/This line lost data:node1# drbdadm connect/);
  expect(button('Go back to before this line')).toBeVisible();
});
