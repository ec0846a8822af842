import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import type { Checkpoint } from './checkpoint';

export const PLAYS_FOLDER = fileURLToPath(new URL('../../../test/recordings/labs/', import.meta.url));

/** How a lab is played. The README in PLAYS_FOLDER explains the fields. */
export interface Play {
  readonly kernels?: boolean;
  readonly nodes: readonly string[];
  readonly checkAfter?: readonly string[];
  readonly patience?: number;
  readonly faults?: readonly string[];
  readonly references?: Readonly<Record<string, string>>;
  readonly show?: readonly string[];
  readonly obstacle?: string;
  readonly corrected?: string;
  readonly differs?: { readonly reason: string; readonly lines: readonly string[] };
}

/** By the lab's id: how it is played, or why it is not. */
export const readPlays = (): Record<string, Play | string> => parse(readFileSync(`${PLAYS_FOLDER}plays.yaml`, 'utf8'));

export const scenarioPath = (id: string): string => `${PLAYS_FOLDER}${id}.scn`;

export const recordingPath = (id: string): string => `${PLAYS_FOLDER}${id}.recorded.json`;

export const recordedLabs = (): [string, Play][] =>
  Object.entries(readPlays()).flatMap(([id, play]) =>
    typeof play === 'object' && existsSync(recordingPath(id)) ? [[id, play]] : [],
  );

export const recordedCheckpoints = (id: string): Record<string, Checkpoint> =>
  JSON.parse(readFileSync(recordingPath(id), 'utf8')).checkpoints;
