import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import { onActivityEnd } from '../../../shared/state/activity';
import { persistStorage } from '../../../shared/state/browser-storage';
import type { Position } from './plan';

interface Place {
  readonly lab: string | null;
  readonly position: Position | null;
  /** The answers to the text's own questions. */
  readonly guesses: Readonly<Record<string, string>>;
}

const NOWHERE: Place = { lab: null, position: null, guesses: {} };

/** Where the reader is in the open lab's text. It outlasts a reload, but not the activity. */
export const usePlace = create<Place>()(persist(() => NOWHERE, { name: 'quorate.place', storage: persistStorage() }));

export const placeIn = (lab: string | null, place = usePlace.getState()): Place =>
  place.lab === lab ? place : NOWHERE;

export function keepPlace(lab: string | null, change: Partial<Omit<Place, 'lab'>>): void {
  usePlace.setState({ ...placeIn(lab), ...change, lab });
}

export function forgetPlace(isForgotten: (lab: string | null) => boolean = () => true): void {
  if (isForgotten(usePlace.getState().lab)) usePlace.setState(NOWHERE);
}

onActivityEnd(forgetPlace);
