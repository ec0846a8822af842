import { expect, test } from 'vitest';
import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import { ExamPlayback } from './exam-playback';

test('the healthy start leads to a fault of the same instant, so that the outage has a beginning', () => {
  const [start, fault, end] = [{ now: 5 }, { now: 5 }, { now: 9 }] as [World, World, World];
  const playback = new ExamPlayback({ trial: 'power' }, [start, fault, end], { now: () => 0 } as WallClock);
  expect(playback.leadingTo(start)).toEqual([]);
  expect(playback.leadingTo(fault)).toEqual([start]);
  expect(playback.leadingTo(end).at(0)).toBe(fault);
});
