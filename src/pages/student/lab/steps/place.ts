import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import { entryOf } from '../../../../kernel/records';
import { persistStorage } from '../../../shared/state/browser-storage';
import type { Position } from './plan';

/** Each drawn drill or task is a new lab, so the places that were used longest ago are forgotten. */
const PLACES_MAX = 300;

export interface Place {
  readonly position: Position | null;
  /** The answers to the text's own questions. */
  readonly guesses: Readonly<Record<string, string>>;
  /** Answers that are typed but not yet submitted. */
  readonly drafts?: Readonly<Record<string, string>>;
}

type Places = Readonly<Record<string, Place>>;

const NOWHERE: Place = { position: null, guesses: {} };

/** Version 0 had one lab's place. */
function fromOnePlace(stored: unknown): { places: Places } {
  const { lab, ...place } = stored as Place & { lab: string | null };
  return { places: lab === null ? {} : { [lab]: place } };
}

/** Where the reader is in each lab's text. */
export const usePlaces = create<{ readonly places: Places }>()(
  persist(() => ({ places: {} }), {
    name: 'quorate.place',
    storage: persistStorage(),
    version: 1,
    migrate: fromOnePlace,
  }),
);

export const placeIn = (lab: string | null, { places } = usePlaces.getState()): Place =>
  entryOf(places, lab ?? '') ?? NOWHERE;

export function keepPlace(lab: string | null, change: Partial<Place>): void {
  if (lab === null) return;

  const others = Object.entries(usePlaces.getState().places).filter(([id]) => id !== lab);
  const places = [...others, [lab, { ...placeIn(lab), ...change }] as const].slice(-PLACES_MAX);
  usePlaces.setState({ places: Object.fromEntries(places) });
}

/** Adds another browser's place. The further step counts, and an answer that was given here stays. */
export function addPlace(lab: string, added: Place): void {
  const own = placeIn(lab);
  const isFurther = !own.position || (added.position?.furthest ?? -1) > own.position.furthest;
  keepPlace(lab, {
    position: isFurther ? added.position : own.position,
    guesses: { ...added.guesses, ...own.guesses },
    drafts: { ...added.drafts, ...own.drafts },
  });
}

export function forgetPlaces(isForgotten: (lab: string) => boolean): void {
  const kept = Object.entries(usePlaces.getState().places).filter(([lab]) => !isForgotten(lab));
  usePlaces.setState({ places: Object.fromEntries(kept) });
}
