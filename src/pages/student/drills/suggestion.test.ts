import { expect, test } from 'vitest';
import { type Difficulty, TOPIC_IDS, type Topic } from '../../../drills/topics';
import { type Attempt, parseAttempts } from './attempts';
import { suggestionAfter, suggestionOf } from './suggestion';

const attempt = (
  topic: Topic,
  outcome: Attempt['outcome'],
  difficulty: Difficulty = 'beginner',
  isHinted = false,
): Attempt => ({
  lab: topic,
  difficulty,
  causes: [{ id: topic, topic }],
  isHinted,
  outcome,
});

test('an untried topic comes after a failed one and before a solved one', () => {
  expect(suggestionOf([attempt('membership', 'solved')])).toEqual({ topic: 'quorum', difficulty: 'beginner' });
  expect(suggestionOf([attempt('lvm', 'gave-up', 'advanced')])).toEqual({ topic: 'lvm', difficulty: 'intermediate' });
  expect(suggestionOf([attempt('nfs', 'solved', 'advanced', true)])).toEqual({ topic: 'nfs', difficulty: 'advanced' });
});

test('an untried topic is offered at the level that the student has mastered', () => {
  expect(suggestionOf([attempt('fencing', 'solved', 'advanced')])).toEqual({
    topic: 'membership',
    difficulty: 'advanced',
  });
});

test('an unfinished drill counts for nothing', () => {
  expect(suggestionOf([attempt('lvm', 'open')])).toEqual(suggestionOf([]));
});

test('the drill after an open one is foreseen, with the hints taken so far', () => {
  expect(suggestionAfter([attempt('membership', 'open')], 'membership').topic).toBe('quorum');
  expect(suggestionAfter([attempt('nfs', 'open', 'advanced', true)], 'nfs').topic).toBe('nfs');
});

test('once every topic is solved, drills get harder, up to advanced', () => {
  const solved = (difficulty: Difficulty) => TOPIC_IDS.map((topic) => attempt(topic, 'solved', difficulty));
  expect(suggestionOf(solved('beginner')).difficulty).toBe('intermediate');
  expect(suggestionOf(solved('advanced')).difficulty).toBe('advanced');
});

test('a damaged entry of the stored results costs no other', () => {
  const good = { ...attempt('lvm', 'solved'), release: '1.4.0' };
  expect(parseAttempts(JSON.stringify([{ lab: 1 }, good]))).toEqual([good]);
  expect(parseAttempts('{')).toEqual([]);
});
