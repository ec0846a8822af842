import type { Language } from '../../text/translated';

export interface Appearance {
  readonly language: Language;
  readonly theme: 'light' | 'dark';
}

/** A line to type. Without a machine, it goes to the one whose terminal opens first. */
export interface CommandLine {
  readonly machine?: string;
  readonly text: string;
}

export type ToFrame =
  | ({ readonly kind: 'appearance' } & Appearance)
  | { readonly kind: 'run'; readonly lines: readonly CommandLine[] };

/** The frame sends signals and no data, so the surrounding page learns nothing from it. `leave` gives the keyboard back. */
export interface FromFrame {
  readonly kind: 'ready' | 'leave';
}
