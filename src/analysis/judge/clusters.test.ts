import { expect, test } from 'vitest';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { parseXml } from '../../xml/parse';
import { type KnownCluster, nextClusters } from './clusters';
import { primitive } from './testing';

function node(clusterName: string, resource: string, version = '0.1'): Machine {
  const [admin, epoch] = version.split('.');
  const configuration = `<configuration><resources>${primitive(resource)}</resources></configuration>`;
  const cib = parseXml(`<cib admin_epoch="${admin}" epoch="${epoch}">${configuration}</cib>`);
  return { corosync: { settings: { clusterName, nodes: [] } }, pacemaker: { cib } } as unknown as Machine;
}

const seen = (nodes: Machine[], before: KnownCluster[] = []) =>
  nextClusters({ machines: { ...nodes } } as unknown as World, nodes, before);
const servicesIn = (clusters: KnownCluster[]) => clusters.map(({ configuration }) => configuration.services[0]?.id);

test.each([
  ['0.9', '0.10'],
  ['0.50', '1.1'],
])('configuration %s gives way to %s, whichever node has it', (older, newer) => {
  const nodes = [node('east', 'old', older), node('east', 'new', newer)];
  expect(servicesIn(seen(nodes))).toEqual(['new']);
  expect(servicesIn(seen(nodes.toReversed()))).toEqual(['new']);
});

test('a stopped cluster is still judged, and a destroyed one is not', () => {
  const west = node('west', 'db');
  const before = seen([node('east', 'web'), west]);
  expect(servicesIn(seen([{} as Machine, west], before))).toEqual(['web', 'db']);
  expect(servicesIn(seen([west], before))).toEqual(['db']);
});
