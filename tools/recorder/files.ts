// Where a scenario's recording is kept.
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { readScenario, type Scenario, uses } from './scenario/read';

/** The folder SUITE of a scenario at SUITE/scenarios/NAME.scn. */
export function suiteOf(path: string): string | undefined {
  return basename(dirname(resolve(path))) === 'scenarios' ? join(path, '../..') : undefined;
}

/** Whether a scenario is in the language of the virtual machine. */
export const isForGuest = (text: string): boolean => /^(>|!quiet) /m.test(text) && !/^!(up|kernels|nodes) /m.test(text);

export function loadScenario(path: string): Scenario {
  if (!path.endsWith('.scn')) throw new Error(`${path}: the name of a scenario ends in .scn`);
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) throw new Error(`${path}: no such file`);

  const text = readFileSync(path, 'utf8');
  if (isForGuest(text)) throw new Error(`${path}: this scenario needs QEMU; see tools/recorder/vm/README.md`);
  return readScenario(path, text);
}

/** The path for a file of a scenario's recording, or undefined if the file is not kept. */
export function destinationOf(path: string, { name, instructions }: Scenario, file: string): string | undefined {
  const suite = suiteOf(path);
  if (suite !== undefined) return join(suite, file);
  if (file !== `${name}.jsonl`) return join(dirname(path), file);
  return uses(instructions, 'observe') ? undefined : join(dirname(path), `${name}.recorded.jsonl`);
}

/** Replays prefer PATH.gz to PATH, so a compressed recording is replaced by a compressed one. Returns the path written. */
export function keep(path: string, content: Buffer): string {
  const isCompressed = existsSync(`${path}.gz`);
  const target = isCompressed ? `${path}.gz` : path;
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, isCompressed ? gzipSync(content) : content);
  return target;
}
