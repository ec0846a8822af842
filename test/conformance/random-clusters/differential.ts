import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Element } from '../../../src/world/xml';
import { formatXml } from '../../../src/xml/format';
import { compareCase, type Verdict } from '../scheduler';

/** The release whose behaviour the scheduler reproduces. */
const RELEASE = 'Pacemaker 2.1.5';

function crmSimulate(...args: string[]): string {
  const env = { ...process.env, LC_ALL: 'C', TZ: 'UTC' };
  return spawnSync('crm_simulate', args, { encoding: 'utf8', env, maxBuffer: 2 ** 28 }).stdout ?? '';
}

export const hasRealScheduler = (): boolean => crmSimulate('--version').startsWith(`${RELEASE}\n`);

/** Gives a CIB to the real `crm_simulate` and to our scheduler, and compares them as a recorded case is compared. Null if the real one fails. */
export function differencesFromReal(cib: Element): Map<Verdict, string> | null {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-differential-'));
  const [input, graph] = [join(folder, 'cib.xml'), join(folder, 'graph.xml')];
  try {
    const xml = formatXml(cib);
    writeFileSync(input, xml);
    const scores = crmSimulate('-x', input, '-G', graph, '-sSQ');
    if (!existsSync(graph)) return null;
    return compareCase(xml, { scores, graph: readFileSync(graph, 'utf8'), summary: crmSimulate('-x', input, '-S') });
  } finally {
    rmSync(folder, { recursive: true });
  }
}
