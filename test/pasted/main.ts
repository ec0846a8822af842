// `node tools/run.mjs test/pasted/main.ts FOLDER` reads back what record.sh made the real tools print, and compares it with the CIBs.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readPasted } from '../../src/incidents/pasted';
import { splitOutputs } from '../../src/incidents/pasted/split';
import { validateCib } from '../../src/pacemaker/cib/schema';
import { upgradeOld } from '../../src/pacemaker/cib/upgrade';
import { COURSE } from '../../src/pacemaker/release/course';
import { runScheduler } from '../../src/pacemaker/scheduler/index';
import type { Element } from '../../src/world/xml';
import { element } from '../../src/xml/new';
import { parseXml } from '../../src/xml/parse';
import { childNamed, descendant } from '../../src/xml/walk';

const NOW = Date.UTC(2024, 2, 1, 12);
const folder = process.argv[2];
if (folder === undefined) {
  console.error('Usage: node tools/run.mjs test/pasted/main.ts FOLDER');
  process.exit(2);
}

const nodesOf = (cib: Element) => descendant(cib, 'configuration', 'nodes')?.children ?? [];

/** Text has no status, so both sides get the same: the original's, or that of nodes that have just joined. */
function placementOf(given: Element, original: Element, isFresh: boolean): string {
  const { cib } = upgradeOld(given);
  const ids = new Map(nodesOf(original).map(({ attributes }) => [attributes.uname, attributes.id]));
  for (const { attributes } of cib === original ? [] : nodesOf(cib))
    if (attributes.id === attributes.uname) attributes.id = ids.get(attributes.uname) ?? attributes.id ?? '';
  const joined = nodesOf(original)
    .filter(({ attributes }) => attributes.type !== 'remote')
    .map(({ attributes }) =>
      element('node_state', { ...attributes, in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' }),
    );
  const status = isFresh ? element('status', {}, joined) : (childNamed(original, 'status') ?? element('status'));
  const root = { ...original.attributes, 'validate-with': 'pacemaker-3.9', ...(isFresh && { 'have-quorum': '1' }) };
  const { cluster, placement } = runScheduler(
    element('cib', root, [childNamed(cib, 'configuration') as Element, status]),
    NOW,
  );
  const places = cluster.all.flatMap((each) => {
    const { node, role } = each.kind === 'primitive' ? placement.of(each) : { node: null, role: null };
    return node ? `${each.baseId} ${node.name} ${role}` : [];
  });
  return places.sort().join('\n');
}

/** Whether the nodes' attributes and capacities account for a difference. */
function isAlikeWithNodes(cib: Element, original: Element): boolean {
  (descendant(cib, 'configuration', 'nodes') as Element).children = structuredClone(nodesOf(original));
  return placementOf(cib, original, false) === placementOf(original, original, false);
}

const names = readdirSync(folder).flatMap((file) => (file.endsWith('.done') ? file.slice(0, -5) : []));
for (const tools of [['pcs'], ['crm'], ['mon', 'pcs'], ['mon', 'crm'], ['status', 'pcs', 'attribute', 'utilization']]) {
  const counts = { printed: 0, recorded: 0, fresh: 0 };
  for (const name of names) {
    const paths = tools.map((tool) => join(folder, `${name}.${tool}`));
    if (!paths.every(existsSync)) continue;
    const original = parseXml(readFileSync(join(folder, `${name}.xml`), 'utf8'));
    const { outputs } = splitOutputs(name, paths.map((path) => readFileSync(path, 'utf8')).join(''), NOW);
    const { cib, gaps, caveats, unread } = readPasted(outputs, [], false);
    const [recorded, fresh] = [false, true].map(
      (isFresh) =>
        cib !== null && placementOf(parseXml(cib.text), original, isFresh) === placementOf(original, original, isFresh),
    );
    counts.printed++;
    counts.recorded += Number(recorded);
    counts.fresh += Number(fresh);
    const remarks = [
      !recorded && 'placed differently',
      !recorded && cib && isAlikeWithNodes(parseXml(cib.text), original) && 'alike once the nodes are the original’s',
      recorded && !fresh && 'placed differently from a fresh start',
      ...[...gaps, ...(recorded ? [] : caveats)].map(({ en }) => en),
      unread[0] && `unread: ${unread[0].text}`,
      ...(cib ? validateCib(upgradeOld(parseXml(cib.text)).cib, COURSE).slice(0, 1) : []).map(({ message }) => message),
    ].filter(Boolean);
    if (remarks.length > 0) console.log(`  ${name}: ${remarks.join('; ')}`);
  }
  console.log(
    `${tools.join(' + ')}: of ${counts.printed}, ${counts.recorded} are placed alike from the recorded state, ${counts.fresh} from a fresh start`,
  );
}
