/** The recorded steps that the tests compare, each with the listed reason if the simulator answers differently. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { parse } from 'yaml';
import { recordedPolls } from '../../../src/conformance/polls';
import { type RecordedLine, readJsonLines } from '../../../src/conformance/recording';
import { listFolder } from '../../../tools/folders';
import type { KnownDifference } from '../known-differences';
import { FAIL_COMMAND } from '../walks/outcome';

export interface RecordedStep {
  readonly id: string;
  readonly command: string;
}

export interface Suite {
  readonly name: string;
  readonly steps: readonly RecordedStep[];
  /** By the id of the step. */
  readonly reasons: ReadonlyMap<string, string>;
}

/** Any of the further fields keeps a step from being compared. */
type Line = RecordedLine & Partial<Record<'pty' | 'timeout' | 'setup' | 'skip', unknown>>;

interface Call {
  readonly id: string;
  readonly cmd: string;
  readonly argv?: readonly string[];
}

const RECORDINGS = 'test/recordings';
const DEBIAN_13 = 'test/conformance/debian-13';
const TOOL_CASES = 'test/cases/tools';

const readJson = (path: string) => JSON.parse(readFileSync(path, 'utf8'));

const baselines = (...names: string[]) =>
  new Map(names.flatMap((name) => Object.entries<string>(readJson(`test/conformance/baseline/${name}.json`))));

export function knownDifferences(folder: string): Map<string, string> {
  const file = join(folder, 'known-differences.yaml');
  const listed: KnownDifference[] = existsSync(file) ? parse(readFileSync(file, 'utf8')) : [];
  return new Map(listed.flatMap(({ reason, cases }) => cases.map((id) => [id, reason] as const)));
}

const recordingsIn = (folder: string) =>
  listFolder(folder)
    .flatMap((file) => /^(.*)\.jsonl(\.gz)?$/.exec(file)?.[1] ?? [])
    .map((name) => ({ name, lines: readJsonLines<Line>(join(folder, `${name}.jsonl`)) }));

const isCompared = ({ stdout, poll, pty, timeout, setup, skip }: Line) =>
  stdout !== undefined && !(poll || pty || timeout || setup || skip);

/** A command that was polled counts once. */
function commandsIn(folder: string): RecordedStep[] {
  return recordingsIn(folder).flatMap(({ name, lines }) => [
    ...lines.flatMap((line, at) =>
      line.cmd && isCompared(line) ? { id: `${name}:${at + 1}`, command: line.cmd } : [],
    ),
    ...recordedPolls(lines).map(({ at, series: [first] }) => ({
      id: `${name}:poll ${at} ${first?.node} ${first?.cmd}`,
      command: first?.cmd ?? '',
    })),
  ]);
}

const stepOf = ({ id, cmd, argv }: Call): RecordedStep => ({ id, command: argv?.join(' ') ?? cmd });

function packedCalls(name: string): RecordedStep[] {
  const text = brotliDecompressSync(readFileSync(`${DEBIAN_13}/${name}.json.br`)).toString();
  return JSON.parse(text).records.map(stepOf);
}

function toolCases(): RecordedStep[] {
  const cases = ['course', 'current'].flatMap((tools) =>
    listFolder(join(TOOL_CASES, tools)).map((name) => `${tools}/${name}`),
  );
  return cases.flatMap((name) =>
    readFileSync(join(TOOL_CASES, name, 'commands'), 'utf8')
      .split('\n')
      .filter((line) => line.trim() !== '' && !line.startsWith('# '))
      .map((command, at) => ({ id: `${name}:${at + 1}`, command })),
  );
}

/** A walk counts up to its first lasting difference, since later steps start from another state. */
function walks(): Suite {
  const folder = `${RECORDINGS}/walks`;
  const reasons = knownDifferences(folder);

  const steps = recordingsIn(folder).flatMap(({ name, lines }) => {
    const all = lines.map(({ cmd = '' }, at) => ({ id: `${name}:${at + 1}`, command: cmd }));
    const last = all.findIndex(({ id, command }) => reasons.has(id) && !FAIL_COMMAND.test(command));
    return last < 0 ? all : all.slice(0, last + 1);
  });
  return { name: 'walks', steps, reasons };
}

export function readSuites(): Suite[] {
  const suite = (name: string, steps: RecordedStep[], reasons = baselines(name)): Suite => ({ name, steps, reasons });
  const recorded = (name: string, reasons?: Map<string, string>) =>
    suite(name, commandsIn(`${RECORDINGS}/${name}`), reasons);
  const calls = (name: string, file: string) =>
    suite(name, readJsonLines<Call>(`${RECORDINGS}/${name}/${file}`).map(stepOf));

  return [
    recorded('cluster', baselines('cluster', 'usage')),
    ...['operations', 'troubles', 'recovery', 'crmsh', 'debian', 'moments', 'host', 'agents', 'virtual-domain'].map(
      (name) => recorded(name),
    ),
    recorded('kernels'),
    ...['two-writers', 'storage-faults'].map((name) => suite(name, commandsIn(`${RECORDINGS}/kernels/${name}`))),
    ...['san', 'replication', 'migration'].map((name) => recorded(name, knownDifferences(`${RECORDINGS}/${name}`))),
    walks(),
    calls('shell', 'snippets.jsonl'),
    calls('pcs-course', 'records.jsonl'),
    suite('tools', toolCases(), knownDifferences(TOOL_CASES)),
    ...['operations', 'lifecycle'].map((name) => suite(`${name}-current`, commandsIn(`${DEBIAN_13}/${name}`))),
    ...['pcs-course', 'pcs-admin', 'pcs-resources'].map((name) => suite(`${name}-current`, packedCalls(name))),
  ];
}
