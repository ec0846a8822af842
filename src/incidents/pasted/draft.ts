/** What a reader of configuration text has found. */

import type { Element } from '../../world/xml';
import type { Line } from './lines';
import { Unreadable } from './words';

/** The sections of a CIB's configuration, in the order of the schema. */
export const SECTIONS = [
  'crm_config',
  'nodes',
  'resources',
  'constraints',
  'fencing-topology',
  'rsc_defaults',
  'op_defaults',
  'tags',
  'alerts',
] as const;
export type Section = (typeof SECTIONS)[number];

/** What a text must show before anything can be said about the whole configuration. */
export const PARTS = ['nodes', 'resources', 'fencing', 'constraints', 'properties'] as const;
export type Part = (typeof PARTS)[number];

export interface Definition {
  readonly section: Section;
  readonly element: Element;
  readonly line: Line;
}

export class Draft {
  definitions: Definition[] = [];
  /** A part may be shown to be empty. */
  readonly shown = new Set<Part>();
  /** Lines of the configuration that are left out. */
  readonly lost: Line[] = [];
  /** Definitions that are kept as far as they go, but break off. */
  readonly cut: Line[] = [];
  /** Other lines that were not read, such as prose. */
  readonly stray: Line[] = [];

  add(section: Section, element: Element, line: Line): Element {
    this.definitions.push({ section, element, line });
    return element;
  }

  /** Returns false, and keeps the line as lost, if it is unreadable. */
  attempt(line: Line, read: () => void): boolean {
    try {
      read();
      return true;
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      this.lost.push(line);
      return false;
    }
  }
}
