import { useEffect } from 'react';
import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import { entryOf } from '../../../../kernel/records';
import { persistStorage } from '../../../shared/state/browser-storage';
import { useSession } from '../../../shared/state/session';
import { useSettings } from '../../../shared/state/settings';
import { FIRST_LAB } from '../../first-lab';
import { partsOf } from './command-parts';

/** The oldest are forgotten, which only brings their buttons back. */
const PARTS_MAX = 2_000;
const PART_LENGTH_MAX = 200;

/** The lab in which each part of a command was first run. */
export const usePractised = create<{ readonly labs: Readonly<Record<string, string>> }>()(
  persist(() => ({ labs: {} }), { name: 'quorate.practised', storage: persistStorage() }),
);

export function addPractised(entries: readonly (readonly [part: string, lab: string])[]): void {
  const { labs } = usePractised.getState();
  const added = entries.filter(([part]) => part.length <= PART_LENGTH_MAX && entryOf(labs, part) === undefined);
  if (added.length === 0) return;

  usePractised.setState({ labs: Object.fromEntries([...Object.entries(labs), ...added].slice(-PARTS_MAX)) });
}

export function forgetPractised(isForgotten: (lab: string) => boolean): void {
  const kept = Object.entries(usePractised.getState().labs).filter(([, lab]) => !isForgotten(lab));
  usePractised.setState({ labs: Object.fromEntries(kept) });
}

const record = (lines: readonly string[], lab: string) =>
  addPractised(lines.flatMap(partsOf).map((part) => [part, lab]));

/** Remembers what the student runs while a lab is open. */
export function useRecordPractice(lab: string): void {
  useEffect(
    () =>
      useSession.subscribe(({ history, view }, before) => {
        const known = before.history.at(-1);
        // Another world's history was typed by the lab's author, or has been recorded.
        const at = known && history !== before.history ? history.lastIndexOf(known) : -1;
        if (at < 0 || view.labId !== lab || !view.policy.offersCopies) return;
        record(
          history.slice(at + 1).flatMap((entry) => (entry.kind === 'command.typed' ? entry.facts.line : [])),
          lab,
        );
      }),
    [lab],
  );
}

/** Whether the student has run all of this in other labs. Within one lab a command keeps its buttons, for the next machine or try. */
export function useIsPractised(text: string, lab: string): boolean {
  const wantsHelp = useSettings(({ typingHelp }) => typingHelp);
  const isKnown = usePractised(({ labs }) => partsOf(text).every((part) => (entryOf(labs, part) ?? lab) !== lab));

  // The first lab's text has the reader press the buttons.
  return isKnown && !wantsHelp && lab !== FIRST_LAB;
}
