import type { Translated } from '../../../text/translated';
import type { Difference } from '../difference';
import type { Mistake } from '../rule';

/** What stands for each `{name}` in a rule's text. */
export type Words = Readonly<Record<string, string | Translated>>;

/** Tells whether a difference has come about in a certain way. If so, it may give words for the rule's text. */
export type Mechanism = (difference: Difference, mistake: Mistake) => Words | boolean;

export type Mechanisms = Readonly<Record<string, Mechanism>>;
