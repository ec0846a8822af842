import { isoTime } from '../../../../pacemaker/time';
import type { FencingRecord } from '../../../../world/fencing';
import type { Element } from '../../../../world/xml';
import { xml } from '../output';
import type { StatusView } from './facts';

const ACTION: Readonly<Record<string, string>> = { off: 'turning off', on: 'unfencing' };
const STATE = { pending: 'pending', success: 'successful', failed: 'failed' } as const;

/** What is going on first, then what has ended, the latest first. */
export function sortHistory(records: readonly FencingRecord[]): FencingRecord[] {
  const pending = records.filter((record) => record.state === 'pending').reverse();
  const ended = records.filter((record) => record.state !== 'pending');
  return [...pending, ...ended.reverse().sort((a, b) => b.completedAt - a.completedAt)];
}

/** Who has done later what an attempt failed to do: the same node, if it was that, else the latest. */
function laterSuccess(record: FencingRecord, history: readonly FencingRecord[]): string | null {
  if (record.state !== 'failed') return null;
  const later = history.filter(
    ({ target, action, state, completedAt }) =>
      state === 'success' && target === record.target && action === record.action && completedAt > record.completedAt,
  );
  return (later.find((each) => each.delegate === record.delegate) ?? later[0])?.delegate ?? null;
}

/**
 * A fencing in a line. `history`: all of them, sorted. `full`: it isn't the last one of its kind that is shown. `detail`: with its
 * facts as a list of values.
 */
export function fencingLine(
  record: FencingRecord,
  history: readonly FencingRecord[],
  { full, detail }: { full: boolean; detail: boolean },
): string {
  const { action, client, delegate, exitReason, origin, state, target } = record;
  const ended = state !== 'pending';
  const time = isoTime(record.completedAt);
  const verdict = `${STATE[state]}${state === 'failed' && exitReason !== null ? ` (${exitReason})` : ''}`;
  const what = `${ACTION[action] ?? action} of ${target}`;
  const successor = laterSuccess(record, history);
  const later = successor === null ? '' : ` (a later attempt from ${successor} succeeded)`;
  if (detail) {
    const by = ended && delegate !== null ? `delegate=${delegate}, ` : '';
    const when = full ? 'completed' : state === 'failed' ? 'last-failed' : 'last-successful';
    const at = ended ? `, ${when}='${time}'` : '';
    return `${what} ${verdict}: ${by}client=${client}, origin=${origin}${at}${later}`;
  }
  const by = ended && delegate !== null ? ` by ${delegate}` : '';
  const at = ended ? ` at ${time}` : '';
  return `${what}${by} for ${client}@${origin} ${full ? '' : 'last '}${verdict}${at}${later}`;
}

/** Blocks of the fencing history that are shown. Where successes are, what is pending stands with them. */
export function fencingBlocks(view: StatusView): string[][] {
  const history = sortHistory(view.fencing ?? []);
  const { sections, detail } = view;
  const full = (['fencing-failed', 'fencing-pending', 'fencing-succeeded'] as const).every((each) =>
    sections.has(each),
  );
  const block = (title: string, records: readonly FencingRecord[]): string[][] =>
    records.length === 0
      ? []
      : [[title, ...records.map((record) => `  * ${fencingLine(record, history, { full, detail })}`)]];
  if (view.fencerStarts && sections.has('fencing-failed'))
    return [['Failed Fencing Actions:', '  * Failed to get fencing history: Not connected']];
  const blocks: string[][] = [];
  if (sections.has('fencing-failed'))
    blocks.push(
      ...block(
        'Failed Fencing Actions:',
        history.filter((record) => record.state === 'failed'),
      ),
    );
  if (sections.has('fencing-succeeded'))
    blocks.push(
      ...block(
        'Fencing History:',
        history.filter((record) => record.state !== 'failed'),
      ),
    );
  else if (sections.has('fencing-pending'))
    blocks.push(
      ...block(
        'Pending Fencing Actions:',
        history.filter((record) => record.state === 'pending'),
      ),
    );
  return blocks;
}

/** The number by which the fencer knows that a fencing is on its way. */
const ON_ITS_WAY = '1';

export function fenceEvent(record: FencingRecord): Element {
  const { action, client, delegate, exitReason, origin, state, target } = record;
  return xml('fence_event', {
    action,
    target,
    client,
    origin,
    status: state,
    'exit-reason': exitReason ?? undefined,
    'extended-status': state === 'pending' ? ON_ITS_WAY : undefined,
    delegate: delegate ?? undefined,
    completed: state === 'pending' ? undefined : isoTime(record.completedAt),
  });
}
