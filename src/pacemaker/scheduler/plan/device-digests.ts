/** The digests of unfencing devices' parameters, which each node stores in two attributes when it is unfenced. */

import type { Cluster } from '../model/cluster';
import type { Node, Primitive } from '../model/resource';
import { isFenceParameter, parameterDigest } from '../state/status/digests';

const SECRETS = new Set(['passwd', 'password', 'user']);

function digestsOf(cluster: Cluster, node: Node): { all: string; secure: string }[] {
  const unfences = (each: Primitive) =>
    each.isFenceDevice && (each.meta.get('provides') === 'unfencing' || each.meta.get('requires') === 'unfencing');
  return cluster.all
    .filter((each): each is Primitive => each.kind === 'primitive' && unfences(each))
    .toReversed()
    .map((device) => {
      const parameters = cluster.parameters(device, node);
      const open = new Map([...parameters].filter(([name]) => !SECRETS.has(name) && !isFenceParameter(name)));
      const label = `${device.id}:${device.agent.type}:`;
      return { all: `${label}${parameterDigest(parameters)},`, secure: `${label}${parameterDigest(open)},` };
    });
}

/** The values of `#digests-all` and `#digests-secure` once the node is unfenced. */
export function deviceDigests(cluster: Cluster, node: Node): { all: string; secure: string } {
  const digests = digestsOf(cluster, node);
  return { all: digests.map((each) => each.all).join(''), secure: digests.map((each) => each.secure).join('') };
}

/** Whether a device's non-secret parameters have changed since it unfenced the node. */
export function hasStaleDevice(cluster: Cluster, node: Node): boolean {
  const known = node.attributes.get('#digests-all');
  if (known === undefined) return false;
  const knownSecure = node.attributes.get('#digests-secure') ?? '';
  const has = (list: string, entry: string) => `${list},`.includes(entry);
  return digestsOf(cluster, node).some(({ all, secure }) => !has(known, all) && !has(knownSecure, secure));
}
