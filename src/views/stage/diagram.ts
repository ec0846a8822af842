/** A subject of the stage as data. A row is something that exists once, and its marks say how each machine sees it. */

import type { FencedNode, FencePath } from './fencing/path-view';

/** `plain` and `good` say that something is there, and `absent` that it isn't, which need not be wrong. */
export type Tone = 'plain' | 'good' | 'absent' | 'warn' | 'bad';

export interface Mark {
  /** Tells it from the other marks in its place. It stays the same across a reboot. */
  readonly id: string;
  readonly tone: Tone;
  /** A name, path or address, as the tools print it. */
  readonly code?: string;
  readonly text?: string;
  /** It is the result of a check, which in a challenge is the student's to make. */
  readonly isDiagnostic?: boolean;
  /** It was there before the reboot. */
  readonly isLost?: boolean;
}

export interface Cell {
  readonly machine: string;
  readonly marks: readonly Mark[];
}

export type RowKind =
  | 'target'
  | 'portal'
  | 'acl'
  | 'session'
  | 'disk'
  | 'reservation'
  | 'partition'
  | 'pv'
  | 'vg'
  | 'lv'
  | 'filesystem'
  | 'lock'
  | 'share'
  | 'domain'
  | 'network'
  | 'image'
  | 'snapshot';

export interface DiagramRow {
  readonly id: string;
  readonly kind: RowKind;
  /** How many rows it lies within, as a volume lies within a volume group. */
  readonly depth: number;
  /** What it is, such as "Portal". */
  readonly label: string;
  readonly name?: string;
  /** A tooltip, such as the full path. */
  readonly detail?: string;
  readonly notes: readonly Mark[];
  readonly cells: readonly Cell[];
  /** The id of the `DiskView` that a click selects. */
  readonly disk?: string;
  /** It is a disk that can be read, and holds nothing. */
  readonly isBlank?: boolean;
  /** It isn't provided by the diagram's servers. */
  readonly isApart?: boolean;
  /** The work has moved on from it, so it may be folded away while nothing is wrong with it. */
  readonly isMinor?: boolean;
  readonly isLost?: boolean;
}

export interface Diagram {
  /** The machines that provide what the rows show. */
  readonly servers: readonly Cell[];
  readonly columns: readonly string[];
  readonly rows: readonly DiagramRow[];
  /** The fencing subject has these in place of rows. */
  readonly fencing?: {
    readonly nodes: readonly FencedNode[];
    readonly notes: readonly Mark[];
    /** The paths are being tried again after a change. */
    readonly isChecking: boolean;
  };
  readonly summary: string;
  /** How to fill a picture that is still empty. */
  readonly hint?: string;
}

type Falsy = false | '' | null | undefined;

/** The marks whose conditions hold. */
export const marks = (...all: readonly (Mark | Falsy)[]): Mark[] => all.flatMap((mark) => mark || []);

export const cellsOf = <M extends { readonly name: string }>(
  machines: readonly M[],
  marksOn: (machine: M) => readonly Mark[],
): Cell[] =>
  machines.map((machine) => ({ machine: machine.name, marks: marksOn(machine) })).filter((cell) => cell.marks.length);

export const marksAt = (cells: readonly Cell[], machine: string): readonly Mark[] =>
  cells.find((cell) => cell.machine === machine)?.marks ?? [];

export const hasTrouble = ({ notes, cells, isLost }: DiagramRow): boolean =>
  isLost ||
  [...notes, ...cells.flatMap((cell) => cell.marks)].some(
    (mark) => mark.isLost || mark.tone === 'warn' || mark.tone === 'bad',
  );

/** What has been built, without anything that says why it doesn't work. */
export function withoutDiagnosis(diagram: Diagram): Diagram {
  const shown = (all: readonly Mark[]) => all.filter(({ isDiagnostic }) => !isDiagnostic);
  const conceal = (cell: Cell) => ({ ...cell, marks: shown(cell.marks) });
  const untried = (path: FencePath): FencePath => ({ ...path, isTried: false, problem: undefined });
  const { fencing } = diagram;
  return {
    ...diagram,
    servers: diagram.servers.map(conceal),
    rows: diagram.rows.map((row) => ({ ...row, notes: shown(row.notes), cells: row.cells.map(conceal) })),
    fencing: fencing && {
      ...fencing,
      notes: shown(fencing.notes),
      nodes: fencing.nodes.map((node) => ({ ...node, paths: node.paths.map(untried) })),
    },
    hint: undefined,
  };
}
