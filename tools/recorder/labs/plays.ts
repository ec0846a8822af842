import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import type { Variation } from '../../../src/lab/format/variation-schema';
import type { Checkpoint } from './checkpoint';

export const PLAYS_FOLDER = fileURLToPath(new URL('../../../test/recordings/labs/', import.meta.url));

/** A row of a table of stand-ins, or of a lab's entry. The README in PLAYS_FOLDER explains the fields. */
export interface StandIn {
  readonly name?: string;
  readonly note?: string;
  readonly only?: 'containers' | 'kernels';
  readonly labs?: readonly string[];
  readonly except?: readonly string[];
  readonly when?: string;
  readonly setup?: string;
  readonly replace?: Readonly<Record<string, string>>;
}

/** The parts of a lab with steps that are played, and the start world that stands in for the earlier ones. */
export interface Stretch {
  readonly from: string;
  readonly to: string;
  readonly world: string;
}

/** How a script of a lab is played. The README in PLAYS_FOLDER explains the fields. */
interface Setting {
  readonly kernels?: boolean;
  readonly nodes: readonly string[];
  readonly stretch?: Stretch;
  readonly checkAfter?: readonly string[];
  readonly patience?: number;
  readonly recovery?: number;
  readonly faults?: readonly string[];
  readonly epilogue?: string;
  readonly references?: Readonly<Record<string, string>>;
  readonly show?: readonly string[];
  readonly uncounted?: boolean;
  readonly standIns?: readonly StandIn[];
  readonly obstacle?: string;
  readonly caveat?: string;
  readonly differedAtFirst?: boolean;
  readonly solutionFailed?: boolean;
  readonly differs?: { readonly reason: string; readonly lines: readonly string[] };
}

/** What a student is told about a wrong attempt, and the lines of each real checkpoint that bear it out. */
export interface Claim {
  readonly fails: string;
  readonly says: string;
  readonly seen?: Readonly<Record<string, readonly string[]>>;
  readonly unseen?: Readonly<Record<string, readonly string[]>>;
}

type WrongEntry = Partial<Setting> & Claim & { readonly attempt?: Variation };

interface Entry extends Setting {
  readonly wrong?: Readonly<Record<string, WrongEntry>>;
}

/** The first solution of a lab, or a wrong attempt, with its faults. */
export interface Play extends Setting {
  /** `LAB` or `LAB.ATTEMPT`, which names its files. */
  readonly id: string;
  readonly lab: string;
  readonly wrong?: Claim & { readonly attempt: Variation };
}

/** By the lab's id: how it is played, or why it is not. */
export function readEntries(): Record<string, Entry | string> {
  const folder = `${PLAYS_FOLDER}plays/`;
  const read = (file: string) => [basename(file, '.yaml'), parse(readFileSync(folder + file, 'utf8'))];
  return Object.fromEntries(readdirSync(folder).map(read));
}

function playsOf(lab: string, { wrong = {}, ...solution }: Entry): Play[] {
  const { kernels, nodes, patience, recovery, references, show, standIns } = solution;
  const inherited = { kernels, nodes, patience, recovery, references, show, standIns };

  const attempts = Object.entries(wrong).map(([name, entry]): Play => {
    const { attempt = { from: `wrong/${name}.sh` }, fails, says, seen, unseen, ...own } = entry;
    return { ...inherited, ...own, id: `${lab}.${name}`, lab, wrong: { attempt, fails, says, seen, unseen } };
  });
  return [{ ...solution, id: lab, lab }, ...attempts];
}

export const readPlays = (): Play[] =>
  Object.entries(readEntries()).flatMap(([lab, entry]) => (typeof entry === 'string' ? [] : playsOf(lab, entry)));

export function readPlay(id: string): Play {
  const play = readPlays().find((each) => each.id === id);
  if (!play) throw new Error(`No entry in ${PLAYS_FOLDER}plays says how to play ${id}.`);
  return play;
}

export const scenarioPath = (id: string): string => `${PLAYS_FOLDER}${id}.scn`;

export const recordingPath = (id: string): string => `${PLAYS_FOLDER}${id}.recorded.json`;

export const recordedPlays = (): Play[] => readPlays().filter(({ id }) => existsSync(recordingPath(id)));

export const recordedCheckpoints = (id: string): Record<string, Checkpoint> =>
  JSON.parse(readFileSync(recordingPath(id), 'utf8')).checkpoints;
