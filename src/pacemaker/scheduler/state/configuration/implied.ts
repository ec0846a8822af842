/** Builds the XML of implicit resources, such as guest node connections. */

import { setEntry } from '../../../../kernel/records';
import type { Element } from '../../../../world/xml';
import { childrenNamed } from '../reader';

type Values = Record<string, string | undefined>;

const element = (name: string, attributes: Record<string, string>, children: Element[] = []): Element => ({
  name,
  attributes,
  children,
});

export function attributeSet(kind: string, values: Values): Element {
  const pairs = Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : [element('nvpair', { name, value })],
  );
  return element(kind, {}, pairs);
}

export function impliedPrimitive(
  id: string,
  [provider, type]: readonly [provider: string, type: string],
  parameters: Values,
  operations: Record<string, string>[],
  meta: Values = {},
): Element {
  const ops = operations.map((op) => element('op', { id: `${id}-${op.name}-${op.interval}`, ...op }));
  return element('primitive', { id, class: 'ocf', provider, type }, [
    attributeSet('meta_attributes', meta),
    attributeSet('instance_attributes', parameters),
    element('operations', {}, ops),
  ]);
}

export function guestConnection(
  name: string,
  container: string,
  parameters: Values,
  meta: Values = {},
  startTimeout?: string,
): Element {
  const operations = [{ name: 'monitor', interval: '30s', timeout: '30s' }];
  if (startTimeout !== undefined) operations.push({ name: 'start', interval: '0', timeout: startTimeout });
  return impliedPrimitive(name, ['pacemaker', 'remote'], parameters, operations, {
    internal_rsc: 'true',
    container,
    ...meta,
  });
}

/**
 * Creates the connection resources for `remote-node` meta attributes. These count only when set directly on a primitive
 * outside clones and bundles.
 */
export function guestConnections(resources: readonly Element[]): Element[] {
  return resources
    .flatMap((resource) => (resource.name === 'group' ? resource.children : [resource]))
    .flatMap((machine) => {
      if (machine.name !== 'primitive') return [];
      const meta: Values = {};
      for (const set of childrenNamed(machine, 'meta_attributes'))
        for (const { attributes } of set.children) setEntry(meta, attributes.name ?? '', attributes.value);
      const name = meta['remote-node'];
      if (name === undefined) return [];
      return guestConnection(
        name,
        machine.attributes.id ?? '',
        { addr: meta['remote-addr'], port: meta['remote-port'] },
        { 'allow-migrate': meta['remote-allow-migrate'], 'is-managed': meta['is-managed'] },
        meta['remote-connect-timeout'] ?? '60s',
      );
    });
}
