import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { listFiles } from '../../folders';
import { quorate } from '../commands';
import type { Results, Suite } from './suite';

/** The recordings of a cluster in trouble. */
const FAULTS = ['04', '05', '07', '09'];

const releaseOnly = true;

/** The recordings of the real tools, which `quorate conformance` replays. */
export function recordingSuites(shared: string, scratch: string): Suite[] {
  const suite = (name: string, area: string, data: string, ...filters: string[]): Suite => ({
    name,
    covers: [data],
    command: replay(area, join(shared, data), filters),
    read,
  });
  /** These areas are given the folder above their own. */
  const inside = (name: string, area: string, data: string): Suite => ({
    ...suite(name, area, data),
    covers: [`${data}/${area}`],
  });
  return [
    { ...suite('cluster', 'cluster', 'oracle/cluster', '01-', '02-', '03', '06-', '08-', ...FAULTS), releaseOnly },
    { ...suite('faults', 'faults', 'oracle/cluster', ...FAULTS), releaseOnly },
    { ...suite('usage', 'cluster', 'oracle/cluster', '00-'), releaseOnly },
    { ...suite('host', 'host', 'oracle/host'), releaseOnly },
    { ...suite('agents', 'agents', 'oracle/agents'), releaseOnly },
    { ...suite('course', 'course', 'course'), releaseOnly },
    suite('troubles', 'troubles', 'oracle/troubles'),
    suite('operations', 'cluster', 'oracle/operations'),
    { ...suite('recovery', 'cluster', 'oracle/recovery'), releaseOnly },
    { ...suite('moments', 'cluster', 'oracle/moments'), releaseOnly },
    suite('shell', 'shell', 'oracle/shell'),
    { ...inside('pcs', 'pcs', 'conformance'), covers: ['conformance/pcs', 'conformance/agents'], releaseOnly },
    morePcs(shared, join(scratch, 'pcs-2')),
    { ...inside('pcs-course', 'pcs-course', 'conformance'), releaseOnly },
    { ...currentPcs('pcs-course-current'), releaseOnly },
    currentPcs('pcs-admin-current'),
    currentPcs('pcs-resources-current'),
    onDebian13('operations'),
    { ...onDebian13('lifecycle'), releaseOnly },
    { ...inside('cli', 'cli', 'conformance'), releaseOnly },
    inside('cli-2', 'cli', 'conformance-2'),
    inside('scheduler', 'scheduler', 'conformance'),
    inside('scheduler-2', 'scheduler', 'conformance-2'),
    ...['', '-2'].map((suffix) => ({
      ...suite(`rehearsal${suffix}`, 'rehearsal', `conformance${suffix}`),
      covers: [`conformance${suffix}/scheduler`],
      unavailable: withoutCrmSimulate(),
      releaseOnly,
    })),
    { ...oneMoreFault(shared, join(scratch, 'one-more-fault')), releaseOnly },
  ];
}

function replay(area: string, data: string, filters: readonly string[] = []): Suite['command'] {
  const options = ['--data', data, '--json', '--failures', 'Infinity', ...filters.map((text) => `--filter=${text}`)];
  return quorate('conformance', area, ...options);
}

/** Commands of the current pcs. They are in the repository. */
function currentPcs(area: string): Suite {
  return { name: area, covers: [], command: replay(area, 'test/conformance/debian-13'), read };
}

/** Scenarios of a live cluster with the current tools. They are in the repository. */
function onDebian13(folder: string): Suite {
  const command = replay('operations-current', `test/conformance/debian-13/${folder}`);
  return { name: `${folder}-current`, covers: [], command, read };
}

/** The second set of pcs's cases uses the agents of the first, so both are copied into one folder. */
function morePcs(shared: string, joined: string): Suite {
  const covers = ['conformance-2/pcs', 'conformance/agents'];
  return {
    name: 'pcs-2',
    covers,
    command: replay('pcs', joined),
    setUp: async () => {
      for (const path of covers) copyFolder(join(shared, path), join(joined, basename(path)));
      return {};
    },
    read,
  };
}

/** `cpSync` would copy a read-only folder's mode too, and the copy could not be removed. */
function copyFolder(from: string, to: string): void {
  for (const file of listFiles(from)) {
    mkdirSync(dirname(join(to, file)), { recursive: true });
    copyFileSync(join(from, file), join(to, file));
  }
}

/** Cases that the real `crm_simulate` answers for this run. The seed is fixed, because the baseline names them. */
function oneMoreFault(shared: string, out: string): Suite {
  const covers = ['conformance-2/one-more-fault.mjs', 'conformance/scheduler', 'conformance-2/scheduler'];
  const [script = '', ...inputs] = covers.map((path) => join(shared, path));
  const generate = 'node "$1" "$2" 20261226 200 "$3" "$4" >&2 && shift 4 && "$@"';
  return {
    name: 'one-more-fault',
    covers,
    command: ['sh', '-c', generate, 'sh', script, out, ...inputs, ...replay('scheduler', out)],
    unavailable: withoutCrmSimulate(),
    read,
  };
}

function withoutCrmSimulate(): string | undefined {
  const isThere = spawnSync('crm_simulate', ['--version']).stdout?.includes('Pacemaker 2.1.5');
  return isThere ? undefined : 'crm_simulate 2.1.5 is not installed';
}

function read(stdout: string): Results {
  const lines = stdout.split('\n').flatMap((line) => (line.startsWith('{') ? [JSON.parse(line)] : []));
  const { passed, total } = lines.pop() ?? {};
  if (!(total > 0) || total - passed !== lines.length) throw new Error('no count, or one that its failures contradict');
  return { total, failures: new Map(lines.map(({ id, detail }) => [id, detail])) };
}
