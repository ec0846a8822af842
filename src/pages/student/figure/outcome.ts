/** What came of one stop of a knob, in a word and in sentences. Both are read from its run. */
import type { FigureRun } from '../../../engine/figures/figure-run';
import { type Account, downtimeAt } from '../../../views/account/account-view';
import type { RunLanes, Tone } from '../../../views/account/lanes/lane-view';
import { barName, lengthText } from '../lanes/bar-text';
import type { LaneMessages } from '../lanes/messages';
import type { FigureMessages } from './messages';

/** A timeout with less than this left has run out. Nodes that wait together end within a few milliseconds. */
const SLACK_MS = 30;

/** What is kept of a run that the reader has seen. */
export type Tried = Pick<FigureRun, 'reading' | 'account'>;

interface Outcome {
  readonly tone: Extract<Tone, 'good' | 'waiting' | 'right' | 'bad'>;
  readonly word?: string;
}

const fencedIn = ({ fencings }: Account) => fencings.flatMap(({ target, state }) => (state === 'done' ? target : []));

/** `isPlace`: the reading tells where the service runs at the end. */
export function outcomeOf(
  { account, reading }: Tried,
  t: FigureMessages,
  names: LaneMessages,
  isPlace = false,
): Outcome {
  if (!account) return { tone: 'good' };

  const [harm] = account.harms;
  const fenced = fencedIn(account);
  const place = isPlace && reading !== '' ? reading : undefined;
  if (harm) return { tone: 'bad', word: names.harm[harm.kind] };
  if (account.down.length > 0) return { tone: 'bad', word: place ? t.unreachable : names.bar.down };
  if (fenced.length > 0) return { tone: 'right', word: t.fenced(fenced.join(', ')) };

  const isQuiet = account.outcome === 'unaffected' || account.outcome === 'unknown';
  return isQuiet ? { tone: 'good' } : { tone: 'waiting', word: place && names.on(place) };
}

function serviceSentence(account: Account, t: FigureMessages, names: LaneMessages): string | undefined {
  const [harm] = account.harms;
  const downtime = downtimeAt(account, account.from);
  if (harm) return t.outcome.harm[harm.kind];
  if (!downtime) return undefined;
  if (downtime.isDown) return t.outcome.stayedDown;

  return downtime.ms > 0 ? t.outcome.wasDown(lengthText(downtime.ms, names)) : t.outcome.stayedUp;
}

/** About the timeout that ended last on a machine that kept running. */
function timeoutSentence({ lanes }: RunLanes, t: FigureMessages, names: LaneMessages): string | undefined {
  const lane = lanes.find(
    ({ bars }) => bars.some(({ timeout }) => timeout) && !bars.some(({ kind }) => kind === 'off' || kind === 'paused'),
  );
  const bar = lane?.bars.findLast(({ timeout, isOpen, isPartial }) => timeout && !isOpen && !isPartial);
  if (!lane?.machine || !bar?.timeout) return undefined;

  const { since, until } = bar.timeout;
  const name = barName(bar, names);
  if (until - bar.to < SLACK_MS) return t.outcome.ranOut(lane.machine, name, lengthText(until - since, names, true));

  return t.outcome.hadLeft(lane.machine, name, lengthText(until - bar.to, names));
}

/** The caption of a stop for which the chapter has none. */
export function outcomeText({ account, lanes }: FigureRun, t: FigureMessages, names: LaneMessages): string {
  if (!account) return '';

  const fenced = fencedIn(account);
  const sentences = [
    lanes && timeoutSentence(lanes, t, names),
    fenced.length > 0 && t.outcome.fenced(fenced),
    serviceSentence(account, t, names),
  ];
  return sentences.filter(Boolean).join(' ');
}
