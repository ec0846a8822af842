/** Where the real crm_simulate leaves the resources of a CIB. Its answers are kept, because each takes a tenth of a second. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Element } from '../world/xml';
import { parseXml } from '../xml/parse';
import { childNamed, descendant, walk } from '../xml/walk';

const CACHE = 'node_modules/.cache/crm-simulate';
/** A cluster decides again after each transition. One that still has work after so many never settles. */
const TRANSITIONS_MAX = 4;

export interface Settled {
  readonly cib: string;
  /** `RESOURCE@NODE`, with ` promoted` behind it where that is so. Sorted. */
  readonly placement: readonly string[];
  /** The attributes of each node in the status. */
  readonly nodes: readonly Element['attributes'][];
}

/** `time` is in Unix ms, and `events` are options such as `--node-fail`. Throws if crm_simulate fails. */
export function settledBy(cib: string, time: number, events: readonly string[] = []): Settled {
  const kept = join(
    CACHE,
    createHash('sha256')
      .update(JSON.stringify([cib, time, events]))
      .digest('hex'),
  );
  if (existsSync(kept)) return JSON.parse(readFileSync(kept, 'utf8'));
  let result = simulate(cib, time, events);
  for (let count = 1; result.hasActed && count < TRANSITIONS_MAX; count++) result = simulate(result.cib, time, []);
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(kept, JSON.stringify(result));
  return result;
}

function simulate(cib: string, time: number, events: readonly string[]): Settled & { hasActed: boolean } {
  const folder = mkdtempSync(join(tmpdir(), 'crm-simulate-'));
  const [input, output] = [join(folder, 'in.xml'), join(folder, 'out.xml')];
  try {
    // Validating takes most of the time. Only the older schemas need it, for their upgrade.
    writeFileSync(input, cib.replace(/validate-with="pacemaker-3\.\d+"/, 'validate-with="none"'));
    const date = `${new Date(time).toISOString().slice(0, 19)}Z`;
    const options = ['-x', input, '-O', output, '--simulate', '--output-as=xml', '--set-datetime', date, ...events];
    const env = { ...process.env, TZ: 'UTC', CIB_shadow_dir: folder };
    const { stdout, stderr, error } = spawnSync('crm_simulate', options, { encoding: 'utf8', env, maxBuffer: 2 ** 28 });
    const report = stdout?.includes('<revised_cluster_status') ? parseXml(stdout) : undefined;
    const status = report && childNamed(report, 'revised_cluster_status');
    if (!report || !status) throw new Error(`crm_simulate failed: ${error?.message ?? (stderr || stdout.slice(-300))}`);
    return {
      cib: readFileSync(output, 'utf8'),
      placement: placementIn(childNamed(status, 'resources')).sort(),
      nodes: childNamed(status, 'nodes')?.children.map(({ attributes }) => attributes) ?? [],
      hasActed: [...walk(descendant(report, 'transition') ?? status)].some(
        ({ name, attributes }) =>
          name === 'fencing_action' || (name === 'rsc_action' && attributes.interval === undefined),
      ),
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The instances of an anonymous clone have no numbers that could be compared. */
function placementIn(parent: Element | undefined, isUnique = false): string[] {
  return (parent?.children ?? []).flatMap((child) => {
    const { id = '', role, unique } = child.attributes;
    if (child.name !== 'resource') return placementIn(child, isUnique || unique === 'true');
    const name = isUnique ? id : id.replace(/:\d+$/, '');
    return child.children.map(
      ({ attributes }) => `${name}@${attributes.name}${role === 'Promoted' ? ' promoted' : ''}`,
    );
  });
}
