/**
 * How far the simulation covers something real: a command, an option, a package, a setting. `harmless` means that it is
 * accepted and would have no observable effect here.
 */
export type SupportState = 'works' | 'harmless' | 'not-simulated';

export interface Support {
  readonly state: SupportState;
  /** A command or setting to use instead, as typed, so that it needs no translation. */
  readonly alternative?: string;
}

/**
 * The message for anything real that the simulation lacks. A tool adds its usual prefix, as in
 * `cp: option --reflink is not simulated`. Never use it for a typo, which gets the real tool's error.
 */
export function notSimulated(what: string, alternative?: string): string {
  return `${what} is not simulated${alternative === undefined ? '' : ` (try: ${alternative})`}`;
}
