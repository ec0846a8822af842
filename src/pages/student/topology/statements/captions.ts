/** The narration's words for each statement that it tells. */
import type { Language, Translated } from '../../../../text/translated';
import { accountMessages } from '../../timeline/account-messages';
import { type MechanismMessages, mechanismMessages } from '../mechanism/messages';
import { list } from '../name-lists';
import type { Kind, RemarkKind, Statement } from './statement';
import { durationText } from './titles';

/** What the reader has been told elsewhere. */
export interface Told {
  /** The machines whose fencing is named. */
  readonly fencings: readonly string[];
  /** Why something has failed. */
  readonly hasCause: boolean;
  /** What clients get instead of an answer. */
  readonly hasComplaint: boolean;
}

interface Words {
  readonly t: MechanismMessages;
  readonly language: Language;
  readonly told: Told;
}

type Captions<Kinds extends Kind> = { [K in Kinds]: (statement: Statement<K>, words: Words) => string };

const sentences = (...texts: readonly string[]) => texts.filter(Boolean).join(' ');

const causeText = (cause: Translated | undefined, { language, told }: Words) =>
  cause && !told.hasCause ? cause[language] : '';

const REMARKS: Captions<RemarkKind> = {
  'danger-lasts': ({ reason }, { language }) => accountMessages[language][reason],
  masters: ({ subject }, { t }) => t.masters(list(subject)),
  'fencing-failed'({ shot, cause }, words) {
    const { t, told } = words;
    const { by, target, reachedLimit } = shot;
    const why = causeText(cause, words);

    if (told.fencings.includes(target))
      return reachedLimit ? sentences(t.noMoreAttempts(reachedLimit), why) : why || t.awaitsFencing;
    if (reachedLimit) return sentences(t.gaveUp(by, target, reachedLimit), why);
    return why ? sentences(t.notFenced(by, target), why) : t.shot.failed(shot);
  },
  wait: ({ wait, subject, of }, { t }) => t.wait[wait](list(subject), of),
  delay: ({ delay, subject, of, cause }, words) =>
    sentences(words.t.delay(list(subject), words.t.timer[delay](of)), causeText(cause, words)),
  planned: ({ step }, { t }) => t.next(t.step[step.operation](step.resource), step.machine),
  blocked: ({ subject, machine }, { t }) => t.blocked(list(subject), machine),
  'no-quorum-anywhere': ({ partitions }, { t }) => t.noQuorumAnywhere(partitions.map(list).join(' | ')),
  'ignores-quorum': ({ subject }, { t }) => t.ignoresQuorum(list(subject)),
  'waits-for-all': ({ subject }, { t }) => t.waitsForAll(list(subject)),
  'lacks-votes': ({ subject, votes, needed, isWaiting }, { t }) => t.noQuorum(list(subject), votes, needed, isWaiting),
  election: ({ subject }, { t }) => t.election(list(subject)),
  cause: ({ cause }, words) => causeText(cause, words),
  'race-won': ({ subject, loser }, { t }) => t.raceWon(list(subject), loser),
  'fencing-over': ({ shot, phase }, { t, told }) =>
    phase === 'done' && told.fencings.includes(shot.target) ? '' : t.shot[phase](shot),
  'no-ticket': ({ subject }, { t }) => t.noTicket(list(subject)),
  'all-standby': (_, { t }) => t.allStandby,
  complaint: ({ problem }, { language, told }) => (told.hasComplaint ? '' : problem[language]),
  returned: ({ subject, by }, { t }) => t.returned(list(subject), by),
  barred: ({ subject, machine }, { t }) => t.barred(list(subject), machine),
  'not-replicating': ({ subject }, { t }) => t.notReplicating(list(subject)),
  'not-streaming': ({ subject }, { t }) => t.notStreaming(list(subject)),
  cost({ waitedMs, outages }, { language }) {
    const t = accountMessages[language];
    return outages === 0 ? t.unaffected : t.waited(durationText(waitedMs, language), outages);
  },
  master: ({ subject }, { t }) => t.master(list(subject)),
  ring: ({ subject }, { t }) => t.circles(subject.join(' → ')),
};

const CAPTIONS: Partial<Captions<Kind>> = {
  ...REMARKS,
  misfire: ({ shot, phase, keptRunning }, { t }) => t.shot[phase](shot, keptRunning),
  token: ({ subject }, { t }) => t.wait.token(list(subject), ''),
  consensus: ({ subject }, { t }) => t.wait.consensus(list(subject), ''),
  qdevice: ({ subject }, { t }) => t.wait.qdevice(list(subject), ''),
  watchdog: ({ subject }, { t }) => t.wait.watchdog(list(subject), ''),
  race: ({ subject: [one = '', other = ''], delayed }, { t }) => t.race(one, other, delayed),
  // Of a fencing that is named elsewhere, only what the cluster waits for is left to say.
  fencing({ shot, phase }, { t, told }) {
    if (phase === 'watchdog' || !told.fencings.includes(shot.target)) return t.shot[phase](shot);
    return phase === 'delayed' ? t.awaitsDelay(shot.by) : t.awaitsDevice(shot.by, shot.device);
  },
  unnoticed: ({ subject, machine, isMonitored }, { t }) => t.unnoticed(list(subject), machine, isMonitored),
  stalled: ({ subject }, { t }) => t.stalled(list(subject)),
};

/** Empty if the narration has nothing to add. */
export function captionText<K extends Kind>(statement: Statement<K>, language: Language, told: Told): string {
  return CAPTIONS[statement.kind]?.(statement, { t: mechanismMessages[language], language, told }) ?? '';
}
