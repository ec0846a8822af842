/** Pacemaker's part of the search's state key. */
import { keyPart } from '../kernel/state-key';
import type { ExecutorState, PacemakerState } from '../world/pacemaker';
import type { Element } from '../world/xml';
import { childNamed } from '../xml/walk';

/** Pacemaker 3 records when a node joined, and attributes when something failed. */
const timeless = (value = '') => (/^\d{10}$/.test(value) ? 'time' : value);

const STATUS_ATTRIBUTES = new Set(['uname', 'in_ccm', 'crmd', 'join', 'expected', 'name', 'value', 'granted']);

const statusKey: (element: Element) => string = keyPart(({ name, attributes, children }: Element) => {
  if (name === 'lrm_resource') return [attributes.id, operationsKey(children)];
  const kept = Object.entries(attributes).filter(([key]) => STATUS_ATTRIBUTES.has(key));
  return [kept.map(([key, value]) => key + timeless(value)).sort(), children.map(statusKey).sort()];
});

/** A resource that was stopped is like one that a probe found stopped. */
const operationsKey = (operations: readonly Element[]) =>
  operations
    .flatMap(({ attributes: { id = '', operation, interval, 'rc-code': code } }) => {
      if (id.endsWith('_last_failure_0')) return `failed ${operation} ${code}`;
      if (interval !== '0') return [];
      return code === '7' || (operation === 'stop' && code === '0') ? 'stopped' : `${operation} ${code}`;
    })
    .sort();

/** Agents and fence handlers leave constraints and permanent attributes behind. */
const configurationKey: (element: Element) => string = keyPart(({ attributes, children }: Element) => [
  attributes.id,
  timeless(attributes.value),
  children.map(configurationKey),
]);

const historyKey = keyPart((history: ExecutorState['history']) =>
  Object.entries(history)
    .map(([id, { operations }]) => id + operationsKey(Object.values(operations)))
    .sort(),
);

export const pacemakerKey = keyPart(
  ({ phase, cib, controller, executor, fencer, connections = {} }: PacemakerState) => {
    const [status, configuration] = ['status', 'configuration'].map((name) => cib && childNamed(cib, name));
    return [
      [phase, controller.state, controller.dc, controller.quorate, controller.wasQuorate, controller.fenced],
      Object.entries(controller.fencingFailures).filter(([, count]) => count > 0),
      [status && statusKey(status), configuration && configurationKey(configuration)],
      historyKey(executor.history),
      executor.running.flatMap(({ repeated, operationKey }) => (repeated ? [] : operationKey)),
      fencer?.requests.map(({ target, plan, attempts }) => [target, plan, attempts]),
      fencer?.runs.map(({ device, action, begun }) => [device, action, begun]),
      fencer?.outbox.map(({ message }) => message.kind),
      Object.values(connections).map(({ state }) => state),
    ];
  },
);
