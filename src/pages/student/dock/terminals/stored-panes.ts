import type { IJsonRowNode, IJsonTabNode, IJsonTabSetNode } from 'flexlayout-react';
import { type TerminalName, terminalKey, terminalLabel } from '../../../shared/terminals/terminal-name';

/** A row, a tab set or a tab of a stored flexlayout model, which may be damaged. */
export interface StoredPart {
  readonly type?: string;
  readonly id?: string;
  readonly weight?: number;
  readonly selected?: number;
  readonly component?: string;
  readonly config?: unknown;
  readonly children?: unknown;
}

export const childrenOf = ({ children }: StoredPart): StoredPart[] =>
  Array.isArray(children) ? children.filter(Boolean) : [];

/** Its tab sets. */
export const placesIn = (part: StoredPart): StoredPart[] =>
  part.type === 'tabset' ? [part] : childrenOf(part).flatMap(placesIn);

export const tabIdOf = (name: TerminalName): string => `terminal:${terminalKey(name)}`;

export const terminalTab = (name: TerminalName): IJsonTabNode => ({
  type: 'tab',
  id: tabIdOf(name),
  name: terminalLabel(name),
  component: 'terminal',
  config: name,
  enableClose: name.number > 1,
});

/** Up to 1.4.0, a terminal had no number. */
export function nameIn(stored: unknown): TerminalName | undefined {
  const { machine, number = 1 } = (stored ?? {}) as Partial<TerminalName>;
  return typeof machine === 'string' && Number.isInteger(number) && number > 0 ? { machine, number } : undefined;
}

function prune(part: StoredPart, seen: Set<string>): IJsonRowNode | IJsonTabSetNode | undefined {
  const weight = Number(part.weight) > 0 ? Number(part.weight) : 100;
  if (part.type !== 'tabset') {
    const children = childrenOf(part).flatMap((child) => prune(child, seen) ?? []);
    return children.length > 0 ? { type: 'row', weight, children } : undefined;
  }

  const tabs: IJsonTabNode[] = [];
  let selected = 0;
  for (const [at, { component, config }] of childrenOf(part).entries()) {
    const name = component === 'terminal' ? nameIn(config) : undefined;
    if (!name || seen.has(terminalKey(name))) continue;
    seen.add(terminalKey(name));
    if (at === part.selected) selected = tabs.length;
    tabs.push(terminalTab(name));
  }
  return tabs.length > 0 ? { type: 'tabset', weight, selected, children: tabs } : undefined;
}

/** The terminals of a stored layout in their splits, without anything else that it holds. */
export const panesIn = (root: unknown): IJsonRowNode | undefined =>
  prune({ type: 'row', children: (root as StoredPart | null | undefined)?.children }, new Set()) as
    | IJsonRowNode
    | undefined;
