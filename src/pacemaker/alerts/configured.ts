import { entryOf, setEntry } from '../../kernel/records';
import type { Element } from '../../world/xml';
import { descendant } from '../../xml/walk';
import { readInterval } from '../scheduler/values/interval';

/** The kinds of event that trigger alerts. */
export type AlertKind = 'node' | 'fencing' | 'resource' | 'attribute';

/** One invocation of an alert agent. An alert has one for each recipient, or a single one if it has no recipients. */
export interface ConfiguredAlert {
  readonly path: string;
  readonly recipient: string | null;
  readonly timeoutMs: number;
  readonly timestampFormat: string;
  /** The instance attributes, which are passed to the agent as environment variables. */
  readonly options: Readonly<Record<string, string>>;
}

const TIMEOUT_MS = 30_000;
const TIMESTAMP = '%H:%M:%S.%06N';
/** The event kinds that an alert receives without a `select` element. Attribute alerts must be selected explicitly. */
const DEFAULT_KINDS: readonly AlertKind[] = ['node', 'fencing', 'resource'];
const SELECTORS: Readonly<Record<string, AlertKind>> = {
  select_nodes: 'node',
  select_fencing: 'fencing',
  select_resources: 'resource',
  select_attributes: 'attribute',
};

/** The name-value pairs in an element's sets with the given tag. The first value of each name wins. */
function pairs(element: Element, set: string): Record<string, string> {
  const found: Record<string, string> = {};
  for (const child of element.children) {
    if (child.name !== set) continue;
    for (const { attributes } of child.children) {
      const { name, value } = attributes;
      if (name !== undefined && value !== undefined && !Object.hasOwn(found, name)) setEntry(found, name, value);
    }
  }
  return found;
}

/** Whether an alert's `select` filter accepts this event kind and attribute name. */
function isSelected(alert: Element, kind: AlertKind, attribute: string | null): boolean {
  const select = alert.children.find((child) => child.name === 'select');
  if (!select) return DEFAULT_KINDS.includes(kind);
  const chosen = select.children.find((child) => entryOf(SELECTORS, child.name) === kind);
  if (!chosen) return false;
  const names = chosen.children.map((child) => child.attributes.name);
  return kind !== 'attribute' || names.length === 0 || names.includes(attribute ?? '');
}

/** The alert agent invocations configured for an event. Recipients inherit their alert's settings. */
export function configuredAlerts(cib: Element, kind: AlertKind, attribute: string | null = null): ConfiguredAlert[] {
  const alerts = descendant(cib, 'configuration', 'alerts')?.children ?? [];
  return alerts.flatMap((alert): ConfiguredAlert[] => {
    if (alert.name !== 'alert' || !isSelected(alert, kind, attribute)) return [];
    const meta = pairs(alert, 'meta_attributes');
    if (isOff(meta)) return [];
    const options = pairs(alert, 'instance_attributes');
    const path = alert.attributes.path ?? '';
    const recipients = alert.children.filter((child) => child.name === 'recipient');
    if (recipients.length === 0) return [callOf(path, null, meta, options)];
    return recipients.flatMap((recipient) => {
      const own = { ...meta, ...pairs(recipient, 'meta_attributes') };
      if (isOff(own)) return [];
      const all = { ...options, ...pairs(recipient, 'instance_attributes') };
      return [callOf(path, recipient.attributes.value ?? '', own, all)];
    });
  });
}

function isOff(meta: Readonly<Record<string, string>>): boolean {
  return ['false', 'no', 'off', 'n', '0'].includes((meta.enabled ?? 'true').toLowerCase());
}

function callOf(
  path: string,
  recipient: string | null,
  meta: Readonly<Record<string, string>>,
  options: Readonly<Record<string, string>>,
): ConfiguredAlert {
  return {
    path,
    recipient,
    timeoutMs: readInterval(meta.timeout) ?? TIMEOUT_MS,
    timestampFormat: meta['timestamp-format'] ?? TIMESTAMP,
    options,
  };
}
