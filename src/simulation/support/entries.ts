import type { Support, SupportState } from '../../kernel/support';

export const KINDS = [
  'command',
  'verb',
  'option',
  'package',
  'unit',
  'agent',
  'parameter',
  'property',
  'setting',
] as const;
export type Kind = (typeof KINDS)[number];

export const STATES: readonly SupportState[] = ['works', 'harmless', 'not-simulated'];

/** One real thing, and how far it is simulated. */
export interface Entry extends Support {
  readonly kind: Kind;
  /** The command, agent, package or file that it belongs to. Empty if there is none. */
  readonly of: string;
  readonly name: string;
}

/**
 * The form of reference.json, which is generated from the declarations. Keys are `kind|of|state`. A value lists names,
 * separated by `; `, each with its alternative after ` -> ` if it has one.
 */
export type StoredReference = Readonly<Record<string, string>>;

export function storeReference(entries: readonly Entry[]): StoredReference {
  const groups = new Map<string, Set<string>>();
  for (const { kind, of, name, state, alternative } of entries) {
    const key = `${kind}|${of}|${state}`;
    groups.set(key, (groups.get(key) ?? new Set<string>()).add(alternative ? `${name} -> ${alternative}` : name));
  }
  return Object.fromEntries(
    [...groups].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, names]) => [key, [...names].sort().join('; ')]),
  );
}

export function readReference(stored: StoredReference): Entry[] {
  return Object.entries(stored).flatMap(([key, names]) => {
    const [kind, of, state] = key.split('|') as [Kind, string, SupportState];
    return names.split('; ').map((text) => {
      const [name = '', alternative] = text.split(' -> ');
      return { kind, of, name, state, ...(alternative === undefined ? {} : { alternative }) };
    });
  });
}

/** The entries that contain every word of the query, ignoring case. Whole-word matches come first, then commands. */
export function searchReference(entries: readonly Entry[], query: string): Entry[] {
  const terms = query.toLowerCase().match(/\S+/g) ?? [];
  return entries
    .flatMap((entry) => {
      const text = `${entry.of} ${entry.name}`.toLowerCase();
      if (!terms.every((term) => text.includes(term))) return [];
      const words = text.split(/[\s,:/]+/);
      return { entry, partial: terms.filter((term) => !words.includes(term)).length };
    })
    .sort((a, b) => a.partial - b.partial || KINDS.indexOf(a.entry.kind) - KINDS.indexOf(b.entry.kind))
    .map(({ entry }) => entry);
}
