/** Reads the XML of `crm_mon --output-as=xml` and of the older `--as-xml`. */

import { groupBy } from '../../kernel/group';
import { entryOf } from '../../kernel/records';
import type { Element } from '../../world/xml';
import { parseXml, XmlError } from '../../xml/parse';
import { childNamed, descendant, walk } from '../../xml/walk';
import type { ClusterState, ResourceState } from '../account/cluster-state';
import type { LogLine } from '../logs/parse';
import { readStamp } from '../logs/stamp';
import { IncidentError } from '../problems';
import { resultName } from '../result-names';
import type { Secrets } from '../secrets';
import type { FailureEvent, FencingEvent } from '../story/events';
import type { TextFile } from './contents';

export interface MonitorStatus {
  readonly state: ClusterState;
  readonly version: string | null;
  /** From its failed actions and its fencing history. */
  readonly events: (FailureEvent | FencingEvent)[];
}

/** `Fri Dec 25 11:40:18 2026` is of the clock that `zone` tells; `2026-12-25 11:40:18 +09:00` has its own. */
function timeIn(text: string | undefined, zone: number): number | null {
  const [, day, year] = /^\w{3} (.*) (\d{4})$/.exec(text ?? '') ?? [];
  const stamp = readStamp(`${day ?? text} `);
  return stamp && stamp.wallTime(Number(year)) - (stamp.zone ?? zone);
}

const isSet = ({ attributes }: Element, name: string) => entryOf(attributes, name) === 'true';

function resourceOf(
  id: string,
  instances: readonly Element[],
  failures: readonly FailureEvent[],
  lost: readonly string[],
): ResourceState {
  const places = instances
    .filter((each) => !isSet(each, 'failed'))
    .flatMap(({ attributes: { role = '' }, children }) =>
      children.map(({ attributes }) => ({
        node: attributes.name ?? '',
        role: /^(Promoted|Master)$/.test(role) ? ('promoted' as const) : ('running' as const),
      })),
    );
  const conditions = {
    blocked: instances.some((each) => isSet(each, 'blocked')),
    failed: instances.some((each) => isSet(each, 'failed')),
    stopped: places.length === 0,
    unpromoted:
      instances.some(({ attributes }) => /^(Unpromoted|Slave)$/.test(attributes.role ?? '')) &&
      !places.some(({ role }) => role === 'promoted'),
    unmanaged: instances.some(({ attributes }) => attributes.managed === 'false'),
  };
  const condition =
    (Object.keys(conditions) as (keyof typeof conditions)[]).find((name) => conditions[name]) ?? 'sound';
  const failedOn = new Set(failures.filter(({ resource }) => resource === id).map(({ node }) => node));
  return { id, places: places.filter(({ node }) => !lost.includes(node)), condition, failedOn: [...failedOn] };
}

/** Throws IncidentError. */
export function readMonitorStatus(
  { path, text, time: changed }: TextFile,
  zone: number,
  secrets: Secrets,
): MonitorStatus {
  const root = parsed(text, path);
  const summary = (name: string) => descendant(root, 'summary', name)?.attributes ?? {};
  const time = timeIn(summary('last_update').time, zone) ?? changed;
  const cite = (what: string): LogLine[] => [
    { time, node: '', daemon: 'crm_mon', level: 'notice', text: what, file: path, line: 0, blur: 999 },
  ];
  const items = (name: string) => childNamed(root, name)?.children ?? [];
  const failures = items('failures').map(({ attributes: failure }): FailureEvent => {
    const [, resource = '', task = '', interval] =
      /^(.+?)(?::\d+)?_((?:migrate_)?[a-z-]+)_(\d+)$/.exec(failure.op_key ?? '') ?? [];
    const [status, result] = [resultName(failure.status ?? ''), resultName(failure.exitstatus ?? '')];
    const timedOut = status === 'Timed Out';
    return {
      ...{ kind: 'failure', time: timeIn(failure['last-rc-change'], zone) ?? time, resource, node: failure.node ?? '' },
      operation: task === 'monitor' && interval === '0' ? 'probe' : task,
      timedOut,
      timeoutMs: (timedOut && Math.round(Number(failure.exec) / 1000) * 1000) || null,
      result,
      expected: task === 'monitor' && result === 'ok' ? 'promoted' : null,
      reason: secrets.mask(failure.exitreason ?? ''),
      sources: cite(`<failure op_key="${failure.op_key}" node="${failure.node}">`),
    };
  });
  const fencing = items('fence_history')
    .filter(({ attributes }) => attributes.action !== 'on')
    .map(
      ({
        attributes: { target = '', action = '', client = '', status, completed, delegate, origin },
      }): FencingEvent => {
        const at = timeIn(completed, zone) ?? time;
        const isManual = !/^(pacemaker-controld|crmd)/.test(client);
        const [isDone, hasFailed] = [status === 'success', status === 'failed'];
        return {
          ...{
            kind: 'fencing',
            time: at,
            node: target,
            action,
            failure: null,
            ownLog: null,
            cleanAt: null,
            devices: [],
          },
          cause: isManual ? 'client' : 'logged',
          about: isManual ? client.replace(/\..*/, '') : null,
          outcome: isDone ? (delegate === 'a human' ? 'confirmed' : 'done') : hasFailed ? 'failed' : 'unconfirmed',
          decidedBy: origin ?? null,
          by: isDone ? (delegate ?? null) : null,
          doneAt: isDone ? at : null,
          failedAttempts: Number(hasFailed),
          error: hasFailed ? '' : null,
          sources: cite(`<fence_event target="${target}" status="${status}">`),
        };
      },
    );
  const nodes = items('nodes').map((node) => {
    const mode = (['unclean', 'maintenance', 'standby'] as const).find((name) => isSet(node, name));
    const condition =
      mode !== 'unclean' && !isSet(node, 'online') ? ('offline' as const) : (mode ?? ('online' as const));
    return { name: node.attributes.name ?? '', condition };
  });
  const lost = items('nodes')
    .filter((node) => !isSet(node, 'online'))
    .map(({ attributes }) => attributes.name ?? '');
  const instances = items('resources')
    .flatMap((each) => [...walk(each)])
    .filter(({ name }) => name === 'resource');
  const byId = groupBy(instances, ({ attributes }) => (attributes.id ?? '').replace(/:\d+$/, ''));
  const state: ClusterState = {
    time,
    dc: summary('current_dc').name ?? null,
    isQuorate: summary('current_dc').with_quorum === 'true',
    isInMaintenance: summary('cluster_options')['maintenance-mode'] === 'true',
    nodes,
    resources: [...byId].map(([id, own]) => resourceOf(id, own, failures, lost)),
    explanations: [],
    sources: cite('<summary>'),
  };
  return { state, version: summary('current_dc').version ?? null, events: [...failures, ...fencing] };
}

function parsed(text: string, path: string): Element {
  try {
    return parseXml(/<(crm_mon|pacemaker-result)\s.*<\/\1>/s.exec(text)?.[0] ?? text);
  } catch (error) {
    if (error instanceof XmlError) throw new IncidentError('bad-xml', path, `line ${error.line}`);
    throw error;
  }
}
