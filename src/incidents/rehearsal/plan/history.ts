/** Puts a recorded operation history as the simulated executor would have written it. */

import { OCF } from '../../../pacemaker/executor/agent';
import { targetRcOf } from '../../../pacemaker/executor/history';
import { Execution } from '../../../pacemaker/scheduler/model/history';
import { isFailureCopy, isProbe, readEntries } from '../../../pacemaker/scheduler/state/status/operation-log';
import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import { childNamed, walk } from '../../../xml/walk';

/** Changes the CIB in place. Returns the resources that had an operation under way, which now has succeeded. */
export function completeHistories(cib: Element, time: number): string[] {
  const busy = new Set<string>();
  const histories = (childNamed(cib, 'status')?.children ?? []).flatMap((state) =>
    [...walk(state)].flatMap((history) => (history.name === 'lrm_resource' ? { history, state } : [])),
  );
  for (const { history, state } of histories) {
    // What a lost node was doing stays unknown.
    const isLost = state.attributes.crmd === 'offline' || state.attributes.in_ccm === 'false';
    const { id = '' } = history.attributes;
    const entries = readEntries(history);
    let callId = Math.max(0, ...entries.map((entry) => entry.callId));
    for (const [at, { xml, execution }] of entries.entries()) {
      if (execution !== Execution.Pending || isLost) continue;
      const isOvertaken = entries.slice(at + 1).some((later) => later.execution !== Execution.Pending);
      if (isOvertaken) history.children = history.children.filter((child) => child !== xml);
      else {
        succeed(xml, ++callId);
        busy.add(id);
      }
    }
    // Releases before 1.1.6 named every entry after its operation.
    const last = entries.findLast(
      (entry) => entry.intervalMs === 0 && !isFailureCopy(entry) && entry.task !== 'notify',
    );
    if (last && !last.task.startsWith('migrate_') && !entries.some((entry) => entry.id === `${id}_last_0`))
      Object.assign(last.xml.attributes, { id: `${id}_last_0`, operation_key: last.key });
    // Release 1.1.7 records a probe that found the resource only as a failure.
    const found = entries.find(
      (entry) => isFailureCopy(entry) && isProbe(entry) && (entry.exit === OCF.ok || entry.exit === OCF.promoted),
    );
    if (found && !last) history.children.push(element('lrm_rsc_op', { ...found.xml.attributes, id: `${id}_last_0` }));
    // A monitor's later failure has the same call id, so only their times put the two in order. Older releases record none.
    for (const entry of entries)
      if (
        entry.intervalMs > 0 &&
        !entry.changedAt &&
        entry.exit === (entry.expected ?? OCF.ok) &&
        !entries.some((other) => other !== entry && other.callId === entry.callId)
      )
        entry.xml.attributes['last-rc-change'] = String(time / 1000 - 1);
  }
  return [...busy];
}

function succeed({ attributes }: Element, callId: number): void {
  const key = attributes['transition-key'] ?? '';
  const exit = targetRcOf(key);
  Object.assign(attributes, {
    'call-id': String(callId),
    'op-status': String(Execution.Done),
    'rc-code': String(exit),
    'transition-magic': `${Execution.Done}:${exit};${key}`,
  });
}
