/** Identifies a terminal, also across reloads. Every machine has number 1, and the user may add others. */
export interface TerminalName {
  readonly machine: string;
  readonly number: number;
}

/** For maps and storage. Screens that were saved when a machine had one terminal are thus those of its first. */
export const terminalKey = ({ machine, number }: TerminalName): string =>
  number === 1 ? machine : `${machine}#${number}`;

export const terminalLabel = ({ machine, number }: TerminalName): string =>
  number === 1 ? machine : `${machine} · ${number}`;
