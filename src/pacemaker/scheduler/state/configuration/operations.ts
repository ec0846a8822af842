/** Parameters and operations of resources, with rules and defaults applied. */

import { entryOf } from '../../../../kernel/records';
import type { Operation } from '../../model/cluster';
import type { OnFail } from '../../model/history';
import type { ClusterOptions } from '../../model/options';
import type { ConfiguredOperation, Node, Primitive, Resource } from '../../model/resource';
import { Role } from '../../model/role';
import { parseMilliseconds } from '../../values/interval';
import { parseIso8601 } from '../../values/iso8601';
import { layered, NO_VALUES, type Reader } from '../reader';

const DEFAULT_TIMEOUT_MS = 20_000;

/** Maps each `on-fail` value, including legacy aliases, to its response. */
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

/**
 * The `op` that configures an action, preferring an enabled one. migrate_to and migrate_from also match an op named
 * `migrate`.
 */
function configuredFor(resource: Resource, task: string, intervalMs: number): ConfiguredOperation | null {
  if (resource.kind !== 'primitive' || resource.operations.length === 0) return null;

  let disabled: ConfiguredOperation | null = null;
  for (const op of resource.operations) {
    if (op.intervalMs !== intervalMs || op.task !== task) continue;
    if (op.enabled) return op;
    disabled ??= op;
  }

  const general = task.startsWith('migrate_') ? configuredFor(resource, 'migrate', intervalMs) : null;
  return general?.enabled ? general : (disabled ?? general);
}

const monitorsOf = (resource: Primitive): ConfiguredOperation[] =>
  resource.operations.filter(({ task, intervalMs, enabled }) => task === 'monitor' && intervalMs > 0 && enabled);

const isGuarded = ({ name, attributes, children }: Resource['xml']): boolean =>
  name === 'instance_attributes' && (!!attributes['id-ref'] || children.some((child) => child.name === 'rule'));

export class Definitions {
  readonly #parameters = new Map<Resource['xml'], Map<Node | null, ReadonlyMap<string, string>>>();
  readonly #withRules = new Map<Resource['xml'], boolean>();
  readonly #operations = new Map<Resource['xml'], Map<string, Operation>>();

  constructor(
    private readonly reader: Reader,
    private readonly options: ClusterOptions,
  ) {}

  parameters(resource: Resource, on: Node | null): ReadonlyMap<string, string> {
    const { top } = resource;
    const address = top.kind === 'bundle' && top.replicas.find(({ instance }) => instance === resource)?.address;
    const configured = this.#configuredParameters(resource, on && this.#hasRules(resource) ? on : null);
    return address ? layered({}, configured, new Map([['pcmk_external_ip', address]])) : configured;
  }

  #hasRules({ xml, parent }: Resource): boolean {
    let hasRules = this.#withRules.get(xml);
    if (hasRules === undefined) {
      hasRules = xml.children.some(isGuarded) || (parent !== null && this.#hasRules(parent));
      this.#withRules.set(xml, hasRules);
    }
    return hasRules;
  }

  #configuredParameters(resource: Resource, node: Node | null): ReadonlyMap<string, string> {
    return cached(this.#parameters, resource.xml, node, () => {
      const own = this.reader.values(resource.xml, 'instance_attributes', { attributes: node?.attributes });
      const inherited = resource.parent ? this.parameters(resource.parent, node) : NO_VALUES;
      return inherited.size > 0 ? layered({}, own, inherited) : own;
    });
  }

  operation(resource: Resource, task: string, intervalMs: number, on: Node | null): Operation {
    const configured = configuredFor(resource, task, intervalMs);
    // Only a fence device's timeout and an operation's own parameters can depend on the node.
    const node =
      configured?.xml.children.length || (resource.kind === 'primitive' && resource.isFenceDevice) ? on : null;
    const key = intervalMs === 0 && !node ? task : `${task} ${intervalMs} ${node?.name}`;
    return cached(this.#operations, resource.xml, key, () => {
      const meta = this.#meta(resource, configured, task, intervalMs);
      const timeoutMs =
        parseMilliseconds(this.#specialTimeout(resource, configured, task, intervalMs, node) ?? meta.get('timeout')) ??
        DEFAULT_TIMEOUT_MS;
      meta.set('timeout', String(timeoutMs));
      const parameters = this.ownParameters(resource, task, intervalMs, node);
      const onFail =
        resource.kind === 'primitive' ? this.#onFail(resource, configured, task, intervalMs, meta) : 'restart';
      // A demote inherits on-fail from the promoted monitor, but the graph shows it only if it is `block`.
      if (task === 'demote' && onFail === 'block') meta.set('on-fail', onFail);
      return { configured, meta, parameters, timeoutMs, onFail };
    });
  }

  /** The response to a failure of an operation that no `op` applies to. */
  defaultOnFail(resource: Primitive, task: string, intervalMs: number): OnFail {
    return this.#onFail(resource, null, task, intervalMs, this.#meta(resource, null, task, intervalMs));
  }

  /** An operation's own instance attributes. This is cheaper than reading the whole operation. */
  ownParameters(resource: Resource, task: string, intervalMs: number, node: Node | null): ReadonlyMap<string, string> {
    const op = configuredFor(resource, task, intervalMs);
    if (!op?.xml.children.length) return NO_VALUES;
    return this.reader.values(op.xml, 'instance_attributes', { attributes: node?.attributes });
  }

  #meta(resource: Resource, op: ConfiguredOperation | null, task: string, intervalMs: number): Map<string, string> {
    const { reader } = this;
    const facts = {
      operation: { name: task, intervalMs },
      resource: resource.kind === 'primitive' ? resource.agent : undefined,
    };
    const meta = layered(
      op?.xml.attributes ?? {},
      reader.values(op?.xml, 'meta_attributes', facts),
      reader.defaults('op_defaults', facts),
    );
    meta.delete('id');
    if (intervalMs > 0) meta.set('interval', String(intervalMs));
    else meta.delete('interval');

    const period = Math.floor(intervalMs / 1000);
    const origin = period > 0 && meta.has('interval-origin') ? parseIso8601(meta.get('interval-origin')) : null;
    if (meta.has('start-delay')) meta.set('start-delay', String(parseMilliseconds(meta.get('start-delay')) ?? 0));
    else if (origin !== null) {
      const wait = (((origin - reader.now) % period) + period) % period;
      meta.set('start-delay', String(wait * 1000));
    }
    return meta;
  }

  /**
   * Timeouts that override the usual one. A fence device's start and probe use pcmk_monitor_timeout. A probe without
   * its own timeout uses that of the most frequent monitor.
   */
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
    let asked = entryOf(ON_FAIL, meta.get('on-fail')?.toLowerCase() ?? '');
    if (task === 'demote' && !asked) {
      const promoted = monitorsOf(resource).filter(({ role }) => role === Role.Promoted);
      asked = promoted
        .map(({ xml }) => entryOf(ON_FAIL, xml.attributes['on-fail'] ?? ''))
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

function cached<A, B, V>(store: Map<A, Map<B, V>>, a: A, b: B, compute: () => V): V {
  let inner = store.get(a);
  if (!inner) {
    inner = new Map();
    store.set(a, inner);
  }
  let value = inner.get(b);
  if (value === undefined) {
    value = compute();
    inner.set(b, value);
  }
  return value;
}
