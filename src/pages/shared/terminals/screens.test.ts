import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { browserStorage } from '../state/browser-storage';
import { LimitedStorage } from '../state/testing';
import { screens } from './screens';

const LARGE = 'x'.repeat(300_000);

let storage: LimitedStorage;

beforeEach(() => {
  storage = new LimitedStorage();
  vi.stubGlobal('localStorage', storage);
});

afterEach(() => vi.unstubAllGlobals());

test('the screens that were saved longest ago go first, and before them those of earlier releases', () => {
  storage.setItem('quorate.screen.earlier/node1', LARGE);
  for (const lab of ['one', 'two', 'three', 'one', 'four']) screens.save(lab, 'node1', LARGE);

  expect(screens.labs().sort()).toEqual(['four', 'one', 'three']);
});

test('in full storage, screens make room for answers', () => {
  screens.save('one', 'node1', LARGE);
  storage.leaveRoom(0);
  browserStorage.write('quorate.course', 'answers');

  expect(browserStorage.read('quorate.course')).toBe('answers');
});
