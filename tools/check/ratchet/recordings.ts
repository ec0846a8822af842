import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { externalPath, whyMissing } from '../../external-data';
import { listFiles } from '../../folders';
import { quorate } from '../commands';
import type { Suite } from './suite';

/** The recordings of a cluster in trouble. */
const FAULTS = ['04', '05', '07', '09'];

/** The recordings of the real tools, which `quorate conformance` replays. */
export function recordingSuites(scratch: string): Suite[] {
  return [
    { ...recorded('cluster', 'cluster', 'cluster', '01-', '02-', '03', '06-', '08-', ...FAULTS), run: 'release' },
    { ...recorded('faults', 'faults', 'cluster', ...FAULTS), run: 'release' },
    { ...recorded('usage', 'cluster', 'cluster', '00-'), run: 'release' },
    { ...recorded('host'), run: 'release' },
    { ...recorded('agents'), run: 'release' },
    { ...recorded('troubles'), run: 'quick' },
    recorded('operations', 'cluster'),
    recorded('kernels', 'cluster'),
    { ...recorded('two-writers', 'cluster', 'kernels/two-writers'), run: 'release' },
    { ...recorded('storage-faults', 'cluster', 'kernels/storage-faults'), run: 'release' },
    { ...recorded('recovery', 'cluster'), run: 'release' },
    { ...recorded('crmsh', 'cluster'), run: 'release' },
    { ...recorded('moments', 'cluster'), run: 'release' },
    { ...recorded('virtual-domain', 'cluster'), run: 'release' },
    { ...recorded('debian', 'cluster'), run: 'release' },
    { ...recorded('shell'), run: 'quick' },
    { ...recorded('pcs-course', 'pcs-course', '.'), run: 'release' },
    { ...currentPcs('pcs-course-current'), run: 'release' },
    currentPcs('pcs-admin-current'),
    currentPcs('pcs-resources-current'),
    onDebian13('operations'),
    { ...onDebian13('lifecycle'), run: 'release' },

    { ...external('course', 'course', 'course', 'commands.yaml'), run: 'release' },
    { ...external('pcs', 'pcs', 'conformance'), run: 'release' },
    morePcs(join(scratch, 'pcs-2')),
    { ...external('cli', 'cli', 'conformance'), run: 'release' },
    external('cli-2', 'cli', 'conformance-2'),
    external('scheduler', 'scheduler', 'conformance'),
    { ...external('scheduler-2', 'scheduler', 'conformance-2'), run: 'release' },
    { ...withCrmSimulate(external('rehearsal', 'rehearsal', 'conformance', 'scheduler')), run: 'release' },
    { ...withCrmSimulate(external('rehearsal-2', 'rehearsal', 'conformance-2', 'scheduler')), run: 'release' },
    { ...withCrmSimulate(oneMoreFault(join(scratch, 'one-more-fault'))), run: 'release' },
  ];
}

/** A folder of our own recordings. */
function recorded(name: string, area = name, folder = name, ...filters: string[]): Suite {
  return { name, command: replay(area, join('test/recordings', folder), filters) };
}

/** A folder of the external data, in which the area reads `part`. */
function external(name: string, area: string, folder: string, part = area): Suite {
  return { name, command: replay(area, externalPath(folder)), unavailable: whyMissing(`${folder}/${part}`) };
}

function replay(area: string, data: string, filters: readonly string[] = []): Suite['command'] {
  const options = ['--data', data, '--json', '--failures', 'Infinity', ...filters.map((text) => `--filter=${text}`)];
  return quorate('conformance', area, ...options);
}

/** Commands of the current pcs. */
function currentPcs(area: string): Suite {
  return { name: area, command: replay(area, 'test/conformance/debian-13') };
}

/** Scenarios of a live cluster with the current tools. */
function onDebian13(folder: string): Suite {
  const command = replay('operations-current', `test/conformance/debian-13/${folder}`);
  return { name: `${folder}-current`, command };
}

/** The second set of pcs's cases uses the agents of the first, so both are copied into one folder. */
function morePcs(joined: string): Suite {
  const parts = ['conformance-2/pcs', 'conformance/agents'];
  return {
    name: 'pcs-2',
    unavailable: whyMissing(...parts),
    command: replay('pcs', joined),
    setUp: async () => {
      for (const path of parts) copyFolder(externalPath(path), join(joined, basename(path)));
      return {};
    },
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
function oneMoreFault(out: string): Suite {
  const parts = ['conformance/scheduler', 'conformance-2/scheduler'];
  const generate = 'node tools/run.mjs tools/one-more-fault.ts "$1" 20261226 200 "$2" "$3" >&2 && shift 3 && "$@"';
  return {
    name: 'one-more-fault',
    command: ['sh', '-c', generate, 'sh', out, ...parts.map(externalPath), ...replay('scheduler', out)],
    unavailable: whyMissing(...parts),
  };
}

function withCrmSimulate(suite: Suite): Suite {
  if (suite.unavailable || spawnSync('crm_simulate', ['--version']).stdout?.includes('Pacemaker 2.1.5')) return suite;
  return { ...suite, unavailable: 'crm_simulate 2.1.5 is not installed' };
}
