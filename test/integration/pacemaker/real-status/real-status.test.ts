/**
 * The CIB has a node for each combination of membership, mode and load, and a resource for each combination of flags.
 * `crm_mon.txt` is what Pacemaker 2.1.5 printed for it with `crm_mon -1rR --exclude all --include nodes,resources`.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { nodeStatus } from '../../../../src/pacemaker/display/node-text';
import { resourceLines } from '../../../../src/pacemaker/display/resource-text';
import { readStatus } from '../../../../src/pacemaker/scheduler/state';
import { parseXml } from '../../../../src/xml/parse';

const read = (name: string) => readFileSync(new URL(name, import.meta.url));
const cluster = readStatus(parseXml(gunzipSync(read('cib.xml.gz')).toString()), 0);
const [nodes = '', resources = ''] = read('crm_mon.txt').toString().split('Full List of Resources:');

test('nodes have the status that the real crm_mon shows', () => {
  const shown = cluster.nodes.map((node) => `${node.name}: ${nodeStatus(node)}`);
  expect(shown).toEqual(nodes.match(/(?<=\* Node )[^,\r\n]+/g));
});

test('resources have the flags that the real crm_mon shows', () => {
  const lines = cluster.resources.flatMap((each) =>
    resourceLines(cluster, each, { inactive: true, cloneDetail: true }),
  );
  expect(lines.map(([, text]) => text)).toEqual(resources.match(/(?<=\* ).+/g));
});
