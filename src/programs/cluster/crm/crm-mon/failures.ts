import { opStatusText, rcText } from '../../../../pacemaker/exit-status';
import { Exit } from '../../../../pacemaker/scheduler/model/history';
import type { Failure } from '../../../../pacemaker/scheduler/model/resource';
import { ctime, readableDuration } from '../../../../pacemaker/time';
import type { StatusView } from './facts';

/** Failures of the shown nodes and resources, where the node is there to be asked. */
export function shownFailures(view: StatusView): Failure[] {
  return view.cluster.failures.filter(({ entry, node }) => {
    // To a reader this is no failure, even where the scheduler takes it for one.
    const isRejectedProbe = entry.task === 'monitor' && entry.intervalMs === 0 && entry.exit === Exit.InvalidArguments;
    if (isRejectedProbe || (view.onlyNodes && !view.onlyNodes.has(node.name))) return false;
    // Here what holds the resource doesn't count.
    return view.onlyResources?.has(resourceOf(entry.key)) ?? true;
  });
}

/** `vip` of `vip_monitor_10000`. */
export function resourceOf(key: string): string {
  return key.replace(/_(migrate_to|migrate_from|[a-z-]+)_\d+$/, '');
}

/** A failed operation in a sentence; with details as a list of values. */
export function failureLine(view: StatusView, { entry, node }: Failure): string {
  const { attributes } = entry.xml;
  const { key } = entry;
  const { release } = view.cluster;
  const duration = (ms: number) => readableDuration(ms, release.display.wholeUnits);
  const rc = Number.parseInt(attributes['rc-code'] ?? '0', 10) || 0;
  const status = attributes['op-status'] ?? '0';
  const reason = attributes['exit-reason'] ?? '';
  const changed = Number.parseInt(attributes['last-rc-change'] ?? '0', 10) || 0;
  const exec = Number.parseInt(attributes['exec-time'] ?? '0', 10) || 0;
  if (view.detail) {
    let text = `${key} on ${node.name} '${rcText(rc, release)}' (${rc}): call=${attributes['call-id']}, status='${opStatusText(status, release)}'`;
    if (reason !== '') text += `, exitreason='${reason}'`;
    if (changed > 0)
      text += `, last-rc-change='${ctime(changed * 1000)}', queued=${attributes['queue-time'] ?? 0}ms, exec=${exec}ms`;
    return text;
  }
  const interval = Number.parseInt(attributes.interval ?? '0', 10) || 0;
  const task = attributes.operation ?? '';
  let what = task;
  if (task === 'monitor') what = interval > 0 ? `${duration(interval)}-interval monitor` : 'probe';
  let text = `${resourceOf(key)} ${what} on ${node.name} `;
  if (status === '0') text += `returned '${rcText(rc, release)}'${reason === '' ? '' : ` (${reason})`}`;
  else text += `could not be executed (${opStatusText(status, release)}${reason === '' ? '' : `: ${reason}`})`;
  if (changed > 0) text += ` at ${ctime(changed * 1000)}`;
  if (exec > 0) text += ` after ${duration(exec)}`;
  return text;
}
