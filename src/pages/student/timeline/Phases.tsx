import type { Language } from '../../../text/translated';
import { textWidth } from '../../../text/width';
import { type Account, lengthOf, type Phase } from '../../../views/account/account-view';
import { faultProgram } from '../../../views/account/fault-line';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { clockText, preciseDuration } from '../../shared/time-text';
import { upTo } from './account-range';
import { entryText, markText } from './entry-text';
import { timelineMessages } from './messages';

const LINKS_HEIGHT = 9;
export const PHASES_HEIGHT = 32 + LINKS_HEIGHT;

interface PhasesProps {
  readonly account: Account;
  /** Otherwise they are only read out. */
  readonly isDrawn: boolean;
  readonly now: Millis;
  readonly width: number;
  readonly x: (time: Millis) => number;
  readonly seek: (time: Millis) => void;
}

const WORD_LENGTH_MAX = 18;

/** Only its author knows whether a typed line or a shutdown was meant as a fault. */
const originOf = ({ kind }: HistoryEntry): 'command' | 'fault' =>
  kind === 'command.typed' || kind === 'power.shutdown' ? 'command' : 'fault';

/** A typed fault goes by its program's name. */
function faultWord(fault: HistoryEntry, language: Language): string {
  const word = (fault.facts.line && faultProgram(fault.facts.line)) ?? fault.facts.kind ?? markText(fault, language);
  return word.length > WORD_LENGTH_MAX ? '' : word;
}

/**
 * The names and durations of an incident's phases. A phase may be too short for its label, so the labels share the width
 * and each is joined to its stretch of the axis.
 */
export function Phases({ account: { fault, phases, outages }, isDrawn, now, width, x, seek }: PhasesProps) {
  const t = useMessages(timelineMessages);
  const language = useSettings((settings) => settings.language);
  const epoch = useSession((session) => session.view.clock.epoch);
  // `now` is rounded up. What still lasts is counted to the last whole second, as at the client.
  const lastSecond = (Math.ceil(now / 1000) - 1) * 1000;
  const lengthText = (phase: Phase) => {
    // The outage began in an earlier phase, and must have the same length here as at the client.
    const outage = phase.name === 'down' && outages?.findLast(({ from }) => from <= phase.from);
    const stretch = outage || phase;
    const time = preciseDuration(lengthOf(stretch, lastSecond), language, stretch.to === null ? 0 : 1);
    if (stretch.to === null) return t.soFar(time);
    return stretch.from < phase.from || stretch.to !== phase.to ? t.inAll(time) : time;
  };
  const all = [
    ...(fault ? [fault] : []).map((entry) => ({
      name: originOf(entry),
      from: entry.time,
      to: entry.time,
      value: faultWord(entry, language) || clockText(epoch, entry.time).time,
      about: `${entry.machine ?? ''} ${entryText(entry, language)}`,
    })),
    ...phases.map((phase) => ({
      ...upTo(phase, now),
      value: lengthText(phase),
      about: t.aboutPhase[phase.name],
    })),
  ];
  if (!isDrawn)
    return (
      <ol className="spoken" aria-label={t.phases}>
        {all.map(({ name, from, value }) => (
          <li key={`${name} ${from}`}>
            {t.phase[name]} {value}
          </li>
        ))}
      </ol>
    );

  const widths = all.map(({ name, value }) => Math.max(textWidth(t.phase[name], 12), textWidth(value, 12)) + 6);
  // Where not all labels fit, the earliest are left out.
  const first = widths.findIndex((_, at) => widths.slice(at).reduce((total, each) => total + each) <= width);
  const steps = all.slice(first);
  const wanted = widths.slice(first);
  const sum = (count: number) => wanted.slice(0, count).reduce((total, each) => total + each, 0);
  const edge = (at: number) => (width * sum(at)) / sum(steps.length);
  return (
    <>
      <ol className="phases" aria-label={t.phases}>
        {steps.map(({ name, from, to, value, about }, at) => (
          <li key={`${name} ${from}`} className={`phase-${name}`} style={{ width: edge(at + 1) - edge(at) }}>
            <button type="button" title={about} onClick={() => seek(Math.round((from + to) / 2))}>
              {t.phase[name]} <b>{value}</b>
            </button>
          </li>
        ))}
      </ol>
      <svg className="phase-links" width={width} height={LINKS_HEIGHT} aria-hidden="true">
        {steps.map(({ name, from, to }, at) => (
          <path
            key={`${name} ${from}`}
            className={`phase-area phase-${name}`}
            d={`M${edge(at)} 0H${edge(at + 1)}L${Math.max(x(to), x(from) + 1)} ${LINKS_HEIGHT}H${x(from)}Z`}
          />
        ))}
      </svg>
    </>
  );
}
