// Where a release's recorded results and saved clusters are kept: as lines of JSON, compressed.
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import type { Result } from '../../src/engine/class/result';
import type { Score } from '../../src/lab/grading/score';
import { listFolder } from '../folders';
import type { Fate } from './fate';

const ROOT = 'test/released';

export interface RecordedResult {
  /** The path of the script that was typed, in that release. */
  readonly script: string;
  /** What that release's grader gave. */
  readonly score: Score;
  readonly result: Result;
}

export interface SavedCluster {
  /** It opens with `#cluster=ID`. */
  readonly id: string;
  /** The text of its exported file. */
  readonly world: string;
  /** What that release did with the file. */
  readonly fate: Fate;
}

export const clustersFile = (release: string) => `${ROOT}/${release}/clusters.jsonl.br`;

export const resultsFile = (release: string, lab: string) => `${ROOT}/${release}/results/${lab}.jsonl.br`;

export const releases = (): string[] => listFolder(ROOT).filter((name) => /^\d+\.\d+\.\d+$/.test(name));

/** The labs of which each release has results. */
export function recordedLabs(): { release: string; lab: string }[] {
  return releases().flatMap((release) => {
    const folder = `${ROOT}/${release}/results`;
    const names = existsSync(folder) ? listFolder(folder) : [];

    return names.flatMap((name) => /^(.*)\.jsonl\.br$/.exec(name)?.[1] ?? []).map((lab) => ({ release, lab }));
  });
}

export function readLines<Line>(path: string): Line[] {
  if (!existsSync(path)) return [];

  const lines = brotliDecompressSync(readFileSync(path)).toString().split('\n');
  return lines.map((line) => JSON.parse(line));
}

/** Worlds have most of their text in common, which a window of several worlds finds. */
const COMPRESSION = { [constants.BROTLI_PARAM_LGWIN]: 24, [constants.BROTLI_PARAM_QUALITY]: 9 };

/** Replaces the file at once, so that a recording may be stopped at any time. */
export function writeLines(path: string, lines: readonly unknown[]): void {
  const text = lines.map((line) => JSON.stringify(line)).join('\n');

  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.new`, brotliCompressSync(text, { params: COMPRESSION }));
  renameSync(`${path}.new`, path);
}
