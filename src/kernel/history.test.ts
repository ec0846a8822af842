import { expectTypeOf, test } from 'vitest';
import type { HistoryEntry } from '../world/history';
import type { record } from './history';

// The type check enforces these.
test('a misspelt kind or fact does not compile', () => {
  type Kind = Parameters<typeof record>[1];
  expectTypeOf<'pacemaker.fenced'>().toExtend<Kind>();
  expectTypeOf<'pacemaker.fensed'>().not.toExtend<Kind>();
  expectTypeOf<'pacemaker.fensed'>().not.toExtend<HistoryEntry['kind']>();
  expectTypeOf<'node'>().toExtend<keyof HistoryEntry['facts']>();
  expectTypeOf<'nodde'>().not.toExtend<keyof HistoryEntry['facts']>();
});
