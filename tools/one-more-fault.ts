// `node tools/run.mjs tools/one-more-fault.ts OUT SEED COUNT FOLDER…` makes new cases for `quorate conformance scheduler --data OUT`.
// Each is a CIB of the folders with one more thing wrong, and what the real crm_simulate answers.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { listFolder } from './folders';

const TRIES_PER_CASE = 20;
const STANDBY =
  '<instance_attributes id="one-more" score="INFINITY"><nvpair id="one-more-standby" name="standby" value="on"/></instance_attributes>';

const [out = '', seed, count, ...folders] = process.argv.slice(2);
if (folders.length === 0) throw new Error('usage: one-more-fault.ts OUT SEED COUNT FOLDER…');

let state = Number(seed);

/** The baseline names the cases that this generator picks, so it must not change. */
function pick<Item>(items: readonly Item[]): Item {
  state = (state * 48271) % 2147483647;
  return items[state % items.length] as Item;
}

const tagsOf = (xml: string, name: string): string[] => xml.match(new RegExp(`<${name}\\s[^>]*>`, 'g')) ?? [];
const attribute = (tag: string, name: string) => tag.match(new RegExp(`\\s${name}="([^"]*)"`))?.[1];

const FAULTS: Record<string, (xml: string, nodeState: string) => string> = {
  lost(xml, nodeState) {
    const lost = nodeState.replace(/in_ccm="\w+"/, 'in_ccm="false"').replace('crmd="online"', 'crmd="offline"');
    return xml.replace(nodeState, lost);
  },
  standby(xml, nodeState) {
    const node = tagsOf(xml, 'node').find((tag) => attribute(tag, 'id') === attribute(nodeState, 'id'));
    if (!node) return xml;
    return xml.replace(node, node.endsWith('/>') ? `${node.slice(0, -2)}>${STANDBY}</node>` : node + STANDBY);
  },
  failed(xml) {
    const monitors = tagsOf(xml, 'lrm_rsc_op').filter(
      (tag) =>
        attribute(tag, 'operation') === 'monitor' &&
        attribute(tag, 'interval') !== '0' &&
        attribute(tag, 'rc-code') === '0',
    );
    if (monitors.length === 0) return xml;
    const monitor = pick(monitors);
    const failed = monitor
      .replace('rc-code="0"', 'rc-code="7"')
      .replace('transition-magic="0:0;', 'transition-magic="0:7;');
    return xml.replace(monitor, failed);
  },
};

function withFault(file: string): { name: string; xml: string } | undefined {
  const original = gunzipSync(readFileSync(file)).toString();
  const online = tagsOf(original, 'node_state').filter((tag) => tag.includes('crmd="online"'));
  // Small configurations without a history were written by hand for one rule.
  if (online.length < 2 || tagsOf(original, 'lrm_rsc_op').length < 8 || original.length > 400_000) return undefined;

  const [kind, inject] = pick(Object.entries(FAULTS));
  const nodeState = pick(online);
  const xml = inject(original, nodeState);
  if (xml === original) return undefined;
  return {
    name: `${basename(file, '.xml.gz')}.${kind}.${attribute(nodeState, 'uname')}`,
    xml: xml.includes('execution-date=') ? xml : xml.replace(/<cib\s/, '<cib execution-date="1709294400" '),
  };
}

/** Returns false if the real tool refuses the CIB. */
function record(name: string, xml: string): boolean {
  const input = join(out, 'input');
  const graph = join(out, 'graph');
  writeFileSync(input, xml);
  const simulate = (...args: string[]) =>
    spawnSync('crm_simulate', ['-x', input, ...args], { env: { ...process.env, TZ: 'UTC' }, maxBuffer: 2 ** 28 });
  const summary = simulate('-S');
  const scores = simulate('-G', graph, '-sSQ');
  if (summary.status !== 0 || scores.status !== 0) return false;

  const parts = { xml, exp: readFileSync(graph), scores: scores.stdout, summary: summary.stdout };
  for (const [part, content] of Object.entries(parts)) {
    mkdirSync(join(out, part), { recursive: true });
    writeFileSync(join(out, part, `${name}.${part}.gz`), gzipSync(content));
  }
  return true;
}

const files = folders.flatMap((folder) => listFolder(join(folder, 'xml')).map((file) => join(folder, 'xml', file)));
const made = new Set<string>();
mkdirSync(out, { recursive: true });
for (let tries = 0; made.size < Number(count) && tries < Number(count) * TRIES_PER_CASE; tries++) {
  const next = withFault(pick(files));
  if (next && !made.has(next.name) && record(next.name, next.xml)) made.add(next.name);
}
console.log(`${made.size} cases`);
