import type { Translated } from '../../../text/translated';
import { TOPOLOGY } from './tabs';

/** An optional panel, added to the layout on request and closed with its activity. */
export interface Extra {
  readonly title: Translated;
  /** The panel whose place it shares as a tab, or `below` the terminals. */
  readonly place: 'lab' | typeof TOPOLOGY | 'terminals' | 'below';
  /** It is an activity itself, which chooses its machines. So it stays when they change while it is in front. */
  readonly isActivity?: true;
}

export const EXTRAS = {
  course: {
    title: { ko: '과정', en: 'Course' },
    place: 'lab',
    isActivity: true,
  },
  browser: {
    title: { ko: '브라우저', en: 'Browser' },
    place: 'terminals',
  },
  reference: {
    title: { ko: '찾아보기', en: 'Reference' },
    place: TOPOLOGY,
  },
  support: {
    title: { ko: '지원 범위', en: 'What is simulated' },
    place: 'lab',
  },
  faults: {
    title: { ko: '장애', en: 'Faults' },
    place: 'below',
  },
  'hand-in': {
    title: { ko: '결과 제출', en: 'Hand in' },
    place: 'lab',
  },
  follow: {
    title: { ko: '따라 하기', en: 'Follow me' },
    place: 'lab',
    isActivity: true,
  },
} as const satisfies Record<string, Extra>;

export type ExtraName = keyof typeof EXTRAS;

/** Undefined for a name that only a layout saved by another release has. */
export const extraNamed = (name: string): Extra | undefined =>
  Object.hasOwn(EXTRAS, name) ? EXTRAS[name as ExtraName] : undefined;
