import { expect, test } from 'vitest';
import { READING } from '../../engine/replay/cues';
import type { JournalEntry } from '../../engine/replay/journal';
import { typedLines } from './typed-lines';

/** A session with one command, and what its terminal was doing at the end. */
function session(branch: number, command: string, activity: string): JournalEntry {
  const time = branch * 1_000;
  return {
    branch,
    begins: branch === 0 ? { root: { start: { lab: null, world: '', seed: 0 } } } : {},
    kept: 0,
    input: [
      { time, deed: { kind: 'open', terminal: 1, machine: 'node1', columns: 80, rows: 24 } },
      { time, deed: { kind: 'keys', terminal: 1, data: `${command}\r` } },
    ],
    end: { time: time + 300, cues: [[1, activity, 0]] },
  };
}

test('only a command that was running at a reload is marked as cut off', () => {
  const journal = [session(0, 'touch one', READING), session(1, 'pcs cluster stop', 'pcs'), session(2, 'sync', 'sync')];

  expect(typedLines(journal, 'en')).toEqual([
    'node1# touch one',
    'node1# pcs cluster stop',
    expect.stringContaining('pcs on node1 was cut off'),
    'node1# sync',
  ]);
});
