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

/** `done`: every line has ended, whatever its exit status. */
export type BlockState = 'waiting' | 'running' | 'done' | 'stopped';

/** Each run of a block has an `id` of its own. */
export type BlockRequest =
  | { readonly kind: 'run'; readonly id: number; readonly lines: readonly CommandLine[] }
  | { readonly kind: 'stop'; readonly id: number };

export type ToFrame =
  | ({ readonly kind: 'appearance' } & Appearance)
  | { readonly kind: 'saved'; readonly bytes: ArrayBuffer }
  | { readonly kind: 'keys'; readonly keys: readonly string[] }
  | BlockRequest;

/**
 * `listening` asks for the keys that were pressed since Start, and `need-saved` for the file of the option `saved`. `leave` gives
 * the keyboard back, and `reset` tells of Start over.
 */
export type FromFrame =
  | { readonly kind: 'listening' | 'need-saved' | 'ready' | 'leave' | 'reset' }
  | { readonly kind: 'block'; readonly id: number; readonly state: BlockState };
