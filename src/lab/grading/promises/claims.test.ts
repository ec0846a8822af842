import { describe, expect, test } from 'vitest';
import type { Fork } from '../../../analysis/stress/fork';
import type { Machine } from '../../../world/machine';
import type { LabPromise } from '../../format/model';
import { takenDown } from './claims';
import { MESSAGES } from './messages';

const RUNNING = { power: 'running', boot: 1 };

interface Fate extends Partial<Pick<Machine, 'power' | 'boot'>> {
  readonly fencing?: { action: string; ok: boolean };
}

/** A copy in which node1 is untouched. */
function forkWith({ fencing, ...change }: Fate): Fork {
  const machines = { node1: RUNNING, node2: RUNNING };
  const nodes = Object.keys(machines).map((machine) => ({ machine, name: `${machine}.example.com` }));
  const baseline = { world: { machines }, topology: { nodes } };
  const entries = fencing
    ? [{ id: 1, kind: 'pacemaker.fenced', facts: { node: 'node2.example.com', ...fencing } }]
    : [];
  const world = { machines: { ...machines, node2: { ...RUNNING, ...change } } };
  return { baseline, world, observer: { baseline, entries } } as unknown as Fork;
}

const stayingUp = (...staysUp: readonly string[]) => ({ staysUp }) as LabPromise;

describe('staysUp', () => {
  const both = stayingUp('node1', 'node2');

  test.each<[string, Fate]>([
    ['is off', { power: 'off' }],
    ['is frozen', { power: 'paused' }],
    ['has crashed', { power: 'crashed' }],
    ['runs again after a reset', { boot: 2 }],
    ['runs on after fencing by disk', { fencing: { action: 'off', ok: true } }],
  ])('is broken by a machine that %s, if it is named and not excused', (_, fate) => {
    const fork = forkWith(fate);
    expect(takenDown(both, fork, ['node1'])).toEqual({ reason: MESSAGES.takenDown('node2') });
    expect(takenDown(both, fork, ['node2'])).toBeNull();
    expect(takenDown(stayingUp('node1'), fork, [])).toBeNull();
  });

  test.each<[string, Fate]>([
    ['is untouched', {}],
    ['was unfenced', { fencing: { action: 'on', ok: true } }],
    ['could not be fenced', { fencing: { action: 'reboot', ok: false } }],
  ])('is kept by a machine that %s', (_, fate) => {
    expect(takenDown(both, forkWith(fate), [])).toBeNull();
  });
});
