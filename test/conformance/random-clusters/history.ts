import type { Element } from '../../../src/world/xml';
import { walk } from '../../../src/xml/walk';
import type { Dice } from './dice';
import { tag, type Values } from './markup';
import type { Service } from './resources';

/** Of no parameters, and of none but a monitor's default timeout. */
const DIGEST = { once: 'f2317cad3d54cec5d7d7aa7d0bf35cf8', recurring: '4811cef7f7f94e3a35a70be7916cb2fd' };
const CONTROLLER = '00000000-0000-0000-0000-000000000000';
const WHEN = 1_709_290_000;
const [OK, ERROR, NOT_INSTALLED, NOT_RUNNING, PROMOTED] = [0, 1, 5, 7, 8];

export type Activity = 'stopped' | 'started' | 'promoted';

/** What a node's part of the status section says. */
export class NodeHistory {
  readonly resources: Element[] = [];
  readonly attributes: Values = {};
  #calls = 0;

  constructor(private readonly dice: Dice) {}

  /** Records how a primitive got into a state, and now and then a failure. */
  add(primitive: Element, activity: Activity, failPercent: number): void {
    const { id = '', class: standard, provider, type } = primitive.attributes;
    const entries =
      activity === 'stopped' ? this.#idle(id, failPercent) : this.#active(primitive, activity, failPercent);
    this.resources.push(tag('lrm_resource', { id, class: standard, provider, type }, entries));
  }

  #idle(id: string, failPercent: number): Element[] {
    if (!this.dice.chance(failPercent / 3)) return [this.#entry(id, 'monitor', 0, NOT_RUNNING)];
    if (this.dice.chance(30)) return [this.#entry(id, 'monitor', 0, NOT_RUNNING, NOT_INSTALLED)];
    return [this.#entry(id, 'start', 0, OK, ERROR), this.#entry(id, 'stop', 0, OK)];
  }

  #active(primitive: Element, activity: Activity, failPercent: number): Element[] {
    const { id = '' } = primitive.attributes;
    const promoted = activity === 'promoted';
    const task = promoted ? 'promote' : 'start';
    const failure = this.dice.maybe(failPercent, 'monitor', 'monitor', 'monitor', 'monitor', task, 'stop');
    if (failure !== undefined && failure !== 'monitor') return [this.#entry(id, failure, 0, OK, ERROR)];
    const entries = [this.#entry(id, task, 0, OK)];
    const monitor = [...walk(primitive)].find(
      ({ name, attributes }) => name === 'op' && (attributes.role === 'Promoted') === promoted,
    );
    if (!monitor) return entries;
    const interval = Number.parseInt(monitor.attributes.interval ?? '', 10) * 1000;
    const expected = promoted ? PROMOTED : OK;
    entries.push(this.#entry(id, 'monitor', interval, expected));
    if (failure) entries.push(this.#entry(id, 'monitor', interval, expected, this.dice.pick([ERROR, NOT_RUNNING])));
    return entries;
  }

  #entry(id: string, task: string, interval: number, expected: number, rc = expected): Element {
    const call = ++this.#calls;
    const key = `${call}:1:${expected}:${CONTROLLER}`;
    const operation = `${id}_${task}_${interval}`;
    if (rc !== expected && rc !== NOT_INSTALLED) {
      this.attributes[`fail-count-${id}#${task}_${interval}`] = interval > 0 || task === 'promote' ? 1 : 'INFINITY';
      this.attributes[`last-failure-${id}#${task}_${interval}`] = WHEN + call;
    }
    return tag('lrm_rsc_op', {
      id: rc !== expected ? `${id}_last_failure_0` : interval > 0 ? operation : `${id}_last_0`,
      operation_key: operation,
      operation: task,
      crm_feature_set: '3.16.1',
      'transition-key': key,
      'transition-magic': `0:${rc};${key}`,
      'call-id': call,
      'rc-code': rc,
      'op-status': 0,
      interval,
      'last-rc-change': WHEN + call,
      'op-digest': interval > 0 ? DIGEST.recurring : DIGEST.once,
    });
  }
}

/** Lets a service be active on some of the nodes, and probed on most of the others. Returns where it is active. */
export function runSomewhere(
  dice: Dice,
  service: Service,
  histories: ReadonlyMap<string, NodeHistory>,
  failPercent: number,
): string[] {
  const nodes = dice.shuffled([...histories.keys()]);
  const isClone = service.kind === 'clone' || service.kind === 'promotable';
  const active = isClone ? nodes.filter(() => dice.chance(75)) : nodes.slice(0, dice.chance(3) ? 2 : 1);
  if (dice.chance(20)) active.length = 0;
  const promoted = service.kind === 'promotable' && dice.chance(75) ? active[0] : undefined;
  for (const [node, history] of histories) {
    if (!active.includes(node) && dice.chance(12)) continue;
    const running = !active.includes(node) ? 0 : (dice.maybe(10, 1) ?? service.primitives.length);
    const score = service.kind === 'promotable' && running > 0 ? dice.maybe(90, 5, 10, 10, 100, 1000) : undefined;
    service.primitives.forEach((primitive, index) => {
      history.add(primitive, index >= running ? 'stopped' : node === promoted ? 'promoted' : 'started', failPercent);
      history.attributes[`master-${primitive.attributes.id}`] = score;
    });
  }
  return active;
}
