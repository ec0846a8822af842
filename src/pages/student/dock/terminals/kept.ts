import type { IJsonRowNode } from 'flexlayout-react';
import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import { persistStorage } from '../../../shared/state/browser-storage';
import { type TerminalName, terminalKey } from '../../../shared/terminals/terminal-name';
import { nameIn, panesIn, placesIn } from './stored-panes';

interface KeptTerminals {
  /** Those beyond each machine's first. One stays here while a cluster without its machine is open. */
  readonly added: readonly TerminalName[];
  /** The tabs and splits. */
  readonly panes?: IJsonRowNode;
}

const isSplit = (panes: IJsonRowNode | undefined) => placesIn(panes ?? {}).length > 1;

/** `kept` with the terminals that `stored` adds to it. Its own splits stay, if it has any. */
function merged(stored: unknown, kept: KeptTerminals): KeptTerminals {
  const { added, panes } = (stored ?? {}) as Record<string, unknown>;
  const names = [...kept.added, ...(Array.isArray(added) ? added.flatMap((name) => nameIn(name) ?? []) : [])];
  const byKey = new Map(names.filter(({ number }) => number > 1).map((name) => [terminalKey(name), name]));
  return { added: [...byKey.values()], panes: (isSplit(kept.panes) ? undefined : panesIn(panes)) ?? kept.panes };
}

export const useKeptTerminals = create<KeptTerminals>()(
  persist((): KeptTerminals => ({ added: [] }), {
    name: 'quorate.terminals',
    storage: persistStorage(),
    merge: merged,
  }),
);

/** Opens the terminals of a backup too. */
export const addKeptTerminals = (stored: unknown): void =>
  void useKeptTerminals.setState((kept) => merged(stored, kept));
