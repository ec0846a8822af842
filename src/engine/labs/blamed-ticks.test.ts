import { expect, test } from 'vitest';
import type { Hint } from '../../lab/grading/hint';
import { asTranslated } from '../../text/translated';
import type { OrderView } from '../../views/orders/order-view';
import type { HistoryEntry } from '../../world/history';
import { withBlamedTicks } from './blamed-ticks';

const TICK = { goal: 'orders', kind: 'undone', machine: 'node2', line: 'drbdadm connect r0' } as const;
const DISCARD = 'drbdadm connect --discard-my-data r0';

const cause: HistoryEntry = {
  id: 7,
  time: 0,
  kind: 'command.typed',
  machine: 'node1',
  facts: { line: DISCARD },
  cause: null,
};
const LOST: OrderView = {
  id: '1002',
  number: 1002,
  state: 'lost',
  loss: { time: 0, how: 'discarded', machine: 'node1', cause },
};

function ticksFor(reason: string, hints: Hint[] = []) {
  const verdicts = [{ goal: 'orders', verdict: 'unmet', reason: asTranslated(reason) }] as const;
  return withBlamedTicks({ ticks: [TICK], verdicts, hints }, [LOST]).ticks;
}

function blaming(machine: string, text: string): Hint[] {
  const lines = [{ machine, text, number: 1, entered: { machine, text } }];
  return [{ goal: 'orders', step: 1, steps: 3, text: asTranslated(''), type: null, lines }];
}

test('a goal that misses a lost order names the line that lost it', () => {
  expect(ticksFor('Order 1002 is missing.')).toEqual([{ ...TICK, machine: 'node1', line: DISCARD, losesData: true }]);
});

test('the loss of another order is no cause', () => {
  expect(ticksFor('Order 10021 is missing.')).toEqual([TICK]);
});

test('a goal names no other line than its card', () => {
  expect(ticksFor('The site is down.', blaming('node1', 'rm /etc/a'))).toEqual([]);
  expect(ticksFor('The site is down.', blaming(TICK.machine, TICK.line))).toEqual([TICK]);
});
