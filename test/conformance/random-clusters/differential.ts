import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { compareCase, type Verdict } from '../../../src/conformance/scheduler';
import { COURSE } from '../../../src/pacemaker/release/course';
import { CURRENT } from '../../../src/pacemaker/release/current';
import type { Release } from '../../../src/pacemaker/release/types';
import type { Element } from '../../../src/world/xml';
import { formatXml } from '../../../src/xml/format';

function crmSimulate(...args: string[]): string {
  const env = { ...process.env, LC_ALL: 'C', TZ: 'UTC' };
  return spawnSync('crm_simulate', args, { encoding: 'utf8', env, maxBuffer: 2 ** 28 }).stdout ?? '';
}

/** The simulated release whose `crm_simulate` is installed, if there is one. */
export function installedRelease(): Release | undefined {
  const banner = crmSimulate('--version');
  return [COURSE, CURRENT].find(({ version }) => banner.startsWith(`Pacemaker ${version}\n`));
}

/** Gives a CIB to the real `crm_simulate` and to our scheduler, and compares them as a recorded case is compared. Null if the real one fails. */
export function differencesFromReal(cib: Element, release: Release): Map<Verdict, string> | null {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-differential-'));
  const [input, graph] = [join(folder, 'cib.xml'), join(folder, 'graph.xml')];
  try {
    const xml = formatXml(cib);
    writeFileSync(input, xml);
    const scores = crmSimulate('-x', input, '-G', graph, '-sSQ');
    if (!existsSync(graph)) return null;
    return compareCase(
      xml,
      { scores, graph: readFileSync(graph, 'utf8'), summary: crmSimulate('-x', input, '-S') },
      release,
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}
