import type { Cause } from '../analysis/diagnosis/cause';
import type { StoryLine } from '../analysis/stress/story';
import type { Translated } from '../text/translated';
import type { Millis } from '../world/time';
import type { Harm } from './harm';
import type { Pair, Schedule } from './schedule';

/** A pair that did harm at a moment. */
export interface Lead extends Pair {
  readonly atMs: Millis;
}

/** The times after the first fault at which the second action does the harm. */
export interface Window {
  readonly fromMs: Millis;
  /** Null if it still does once the cluster has settled. */
  readonly toMs: Millis | null;
}

export interface SearchFinding {
  readonly harm: Harm;
  readonly text: Translated;
  readonly schedule: Schedule;
  readonly title: Translated;
  /** Absent if one fault is enough. */
  readonly window?: Window;
  /** The schedule and its window in words. */
  readonly when: Translated;
  /** Present only if its `commands` were proved: with them, none of `schedules` with the same faults did harm. */
  readonly cause?: Pick<Cause, 'kind' | 'text' | 'commands'> & { readonly schedules: number };
  /** Without a cause: something whose cure helps at this schedule's moment, but not at all others. */
  readonly suspect?: Translated;
  /** Without either: what the run points to, with a cure that can't be tried. */
  readonly advice?: Translated;
  /** In a rehearsal: the stand-ins and assumptions that have a part in it. */
  readonly dependsOn?: Translated;
  /** Other faults that do the same kind of harm. */
  readonly others: readonly Translated[];
  readonly story: readonly StoryLine[];
  /** Lines for `quorate run`, to follow those that built the cluster. */
  readonly transcript: string;
}

export interface Coverage {
  readonly budget: number;
  readonly schedules: number;
  /** Those that were not played to their end, because they reached a state whose outcome was known. */
  readonly merged: number;
  /** Those with an outage that is no finding: they lost more than the design can bear, or one fault alone causes it. */
  readonly excused: number;
  /** Those that exceeded their work limit, or ended before the cluster had finished reacting. */
  readonly unfinished: number;
  /** Those that did harm. */
  readonly harmful: number;
  /** Those with other fence delays, election winners and monitor phases. */
  readonly withChance: number;
  /** Of a first fault and a second action: how many there are, were tried, and were tried at every moment. */
  readonly pairs: { readonly all: number; readonly tried: number; readonly complete: number };
}

export interface SearchResult {
  readonly findings: readonly SearchFinding[];
  readonly coverage: Coverage;
  /** It ended early, so a finding may lack a cause that could be found. */
  readonly isCancelled?: true;
}

/** What it takes to show a finding again. */
export type Counterexample = Pick<SearchFinding, 'title' | 'schedule'>;
