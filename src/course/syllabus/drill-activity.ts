import { ANY, codeOfSet } from '../../drills/set-code';
import { type Difficulty, TOPICS, type Topic } from '../../drills/topics';
import { inBoth, type Translated } from '../../text/translated';
import type { Activity } from './model';
import type { ActivityEntry } from './schema';

/** A set that names no edition keeps this one, so that an update in the middle of a course changes nobody's drill. */
const DEFAULT_EDITION = 3;
/** These topics have no causes in that edition. */
const FIRST_EDITIONS = new Map([
  ['keepalived', 4],
  ['postgresql', 4],
  ['guests', 5],
]);

const ANY_TOPIC = { ko: '모든 주제', en: 'Any topic' };
const LEVELS = {
  beginner: { ko: '초급', en: 'beginner' },
  intermediate: { ko: '중급', en: 'intermediate' },
  advanced: { ko: '고급', en: 'advanced' },
};

export function drillSetTitle({ topic, difficulty }: { topic?: Topic; difficulty?: Difficulty }): Translated {
  const subject = topic ? TOPICS[topic] : ANY_TOPIC;
  return difficulty ? inBoth((language) => `${subject[language]} (${LEVELS[difficulty][language]})`) : subject;
}

export function drillActivity({
  drills,
  difficulty = 'beginner',
  seed = 1,
  edition = FIRST_EDITIONS.get(drills) ?? DEFAULT_EDITION,
}: Extract<ActivityEntry, { drills: string }>): Activity {
  const topic = drills === ANY ? undefined : drills;
  const code = codeOfSet({ edition, seed, topic, difficulty });
  return { kind: 'drills', id: `drill-${code}`, code, title: drillSetTitle({ topic, difficulty }) };
}
