/** Parameters and operations of resources, with rules and defaults applied. */

import type { Operation } from '../../model/cluster';
import type { OnFail } from '../../model/history';
import type { ClusterOptions } from '../../model/options';
import type { ConfiguredOperation, Node, Primitive, Resource } from '../../model/resource';
import { Role } from '../../model/role';
import { parseMilliseconds } from '../../values/interval';
import { parseIso8601 } from '../../values/iso8601';
import { layered, NO_VALUES, type Reader } from '../reader';

const DEFAULT_TIMEOUT_MS = 20_000;

/** What each value of `on-fail` asks for; some have a second, older name. */
const ON_FAIL: Readonly<Record<string, OnFail>> = {
  ignore: 'ignore',
  nothing: 'ignore',
  demote: 'demote',
  restart: 'restart',
  migrate: 'migrate',
  'restart-container': 'restart-container',
  standby: 'standby',
  block: 'block',
  stop: 'stop',
  fence: 'fence',
};

/** The `op` that an action goes by. An enabled one is preferred; both halves of a migration also go by `migrate`. */
function configuredFor(resource: Resource, task: string, intervalMs: number): ConfiguredOperation | null {
  if (resource.kind !== 'primitive') return null;
  const named = (name: string) => resource.operations.filter((op) => op.task === name && op.intervalMs === intervalMs);
  const matches = task.startsWith('migrate_') ? [...named(task), ...named('migrate')] : named(task);
  return matches.find((op) => op.enabled) ?? matches[0] ?? null;
}

const monitorsOf = (resource: Primitive): ConfiguredOperation[] =>
  resource.operations.filter(({ task, intervalMs, enabled }) => task === 'monitor' && intervalMs > 0 && enabled);

function hasRules(resource: Resource | null): boolean {
  if (!resource) return false;
  const guarded = resource.xml.children.some(
    ({ name, attributes, children }) =>
      name === 'instance_attributes' && (attributes['id-ref'] || children.some((child) => child.name === 'rule')),
  );
  return guarded || hasRules(resource.parent);
}

export class Definitions {
  readonly #parameters = new Map<Resource['xml'], Map<Node | null, ReadonlyMap<string, string>>>();
  readonly #operations = new Map<Resource['xml'], Map<string, Operation>>();

  constructor(
    private readonly reader: Reader,
    private readonly options: ClusterOptions,
  ) {}

  parameters(resource: Resource, on: Node | null): ReadonlyMap<string, string> {
    const { top } = resource;
    const address = top.kind === 'bundle' && top.replicas.find(({ instance }) => instance === resource)?.address;
    const configured = this.#configuredParameters(resource, hasRules(resource) ? on : null);
    return address ? layered(configured, [['pcmk_external_ip', address]]) : configured;
  }

  #configuredParameters(resource: Resource, node: Node | null): ReadonlyMap<string, string> {
    return remembered(this.#parameters, resource.xml, node, () => {
      const own = this.reader.values(resource.xml, 'instance_attributes', { attributes: node?.attributes });
      return resource.parent ? layered(own, this.parameters(resource.parent, node)) : own;
    });
  }

  operation(resource: Resource, task: string, intervalMs: number, on: Node | null): Operation {
    const configured = configuredFor(resource, task, intervalMs);
    // Only a fence device's timeout and an operation's own parameters can depend on the node.
    const node =
      configured?.xml.children.length || (resource.kind === 'primitive' && resource.isFenceDevice) ? on : null;
    return remembered(this.#operations, resource.xml, `${task} ${intervalMs} ${node?.name}`, () => {
      const meta = this.#meta(resource, configured, task, intervalMs);
      const timeoutMs =
        parseMilliseconds(this.#specialTimeout(resource, configured, task, intervalMs, node) ?? meta.get('timeout')) ??
        DEFAULT_TIMEOUT_MS;
      meta.set('timeout', String(timeoutMs));
      const parameters = this.reader.values(configured?.xml, 'instance_attributes', { attributes: node?.attributes });
      const onFail =
        resource.kind === 'primitive' ? this.#onFail(resource, configured, task, intervalMs, meta) : 'restart';
      // The graph shows what a demotion inherits from the promoted role's monitor only if that is `block`.
      if (task === 'demote' && onFail === 'block') meta.set('on-fail', onFail);
      return { configured, meta, parameters, timeoutMs, onFail };
    });
  }

  #meta(resource: Resource, op: ConfiguredOperation | null, task: string, intervalMs: number): Map<string, string> {
    const { reader } = this;
    const facts = {
      operation: { name: task, intervalMs },
      ...(resource.kind === 'primitive' && { resource: resource.agent }),
    };
    const meta = layered(
      op ? Object.entries(op.xml.attributes) : NO_VALUES,
      reader.values(op?.xml, 'meta_attributes', facts),
      reader.values(reader.section('op_defaults'), 'meta_attributes', facts),
    );
    meta.delete('id');
    if (intervalMs > 0) meta.set('interval', String(intervalMs));
    else meta.delete('interval');

    const origin = parseIso8601(meta.get('interval-origin'));
    const period = Math.floor(intervalMs / 1000);
    if (meta.has('start-delay')) meta.set('start-delay', String(parseMilliseconds(meta.get('start-delay')) ?? 0));
    else if (origin !== null && period > 0) {
      const wait = (((origin - reader.now) % period) + period) % period;
      meta.set('start-delay', String(wait * 1000));
    }
    return meta;
  }

  /** A fence device starts and is probed by a monitor of the fencer's. Another probe goes by the most frequent monitor. */
  #specialTimeout(
    resource: Resource,
    op: ConfiguredOperation | null,
    task: string,
    intervalMs: number,
    node: Node | null,
  ): string | undefined {
    if (resource.kind !== 'primitive') return undefined;
    const isProbe = task === 'monitor' && intervalMs === 0;
    const ofDevice =
      resource.isFenceDevice && (isProbe || task === 'start')
        ? this.parameters(resource, node).get('pcmk_monitor_timeout')
        : undefined;
    if (ofDevice !== undefined || !isProbe || op?.xml.attributes.timeout !== undefined) return ofDevice;
    return monitorsOf(resource).sort((a, b) => a.intervalMs - b.intervalMs)[0]?.xml.attributes.timeout;
  }

  #onFail(
    resource: Primitive,
    op: ConfiguredOperation | null,
    task: string,
    intervalMs: number,
    meta: ReadonlyMap<string, string>,
  ): OnFail {
    const { stonithEnabled } = this.options;
    let asked = ON_FAIL[meta.get('on-fail')?.toLowerCase() ?? ''];
    if (task === 'demote' && !asked) {
      const promoted = monitorsOf(resource).filter(({ role }) => role === Role.Promoted);
      asked = promoted
        .map(({ xml }) => ON_FAIL[xml.attributes['on-fail'] ?? ''])
        .findLast((each) => each && each !== 'demote');
    }
    const mayDemote = task === 'promote' || (task === 'monitor' && intervalMs > 0 && op?.role === Role.Promoted);
    const isPointless =
      (asked === 'demote' && !mayDemote) ||
      ((asked === 'standby' || asked === 'stop') && task === 'stop') ||
      (asked === 'restart-container' && !resource.container);
    if (asked && !isPointless) return asked === 'fence' && !stonithEnabled ? 'stop' : asked;

    if (resource.container) return 'restart-container';
    if (resource.remoteNode && task !== 'start' && !(task === 'monitor' && intervalMs === 0))
      return resource.unmanaged ? 'stop' : 'reconnect';
    if (task === 'stop') return stonithEnabled ? 'fence' : 'block';
    return 'restart';
  }
}

function remembered<A, B, V>(store: Map<A, Map<B, V>>, a: A, b: B, compute: () => V): V {
  const inner = store.get(a) ?? new Map<B, V>();
  const value = inner.get(b) ?? compute();
  store.set(a, inner.set(b, value));
  return value;
}
