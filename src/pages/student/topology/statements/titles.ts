/** The words of each headline. */
import type { Language } from '../../../../text/translated';
import type { Millis } from '../../../../world/time';
import { preciseDuration } from '../../../shared/time-text';
import { accountMessages } from '../../timeline/account-messages';
import { type HealthMessages, healthMessages } from '../health-messages';
import { mechanismMessages } from '../mechanism/messages';
import { type SentenceMessages, sentenceMessages } from '../sentence-messages';
import { type ShopMessages, shopMessages } from '../shop-messages';
import type { Headline, HeadlineKind, Statement } from './statement';
import { type StorageMessages, storageMessages } from './storage-messages';

interface Words {
  readonly t: SentenceMessages;
  readonly health: HealthMessages;
  readonly storage: StorageMessages;
  readonly shop: ShopMessages;
  readonly language: Language;
}

export const durationText = (ms: Millis, language: Language, digits?: number): string =>
  preciseDuration(ms, language, digits).replaceAll(' ', '\u00a0');

/** The sentence is set as a heading. */
const withoutStop = (text: string) => text.replace(/\.$/, '');

export const clauseOf = ({ issue, nodes, subject }: Statement<'issue'>, t: HealthMessages): string =>
  t.issue[issue](nodes, subject);

const TITLES: { [K in HeadlineKind]: (statement: Statement<K>, words: Words) => string } = {
  withheld: (_, { health }) => health.noVerdict,
  violation: ({ violation, subject, machines }, { t }) => t.danger[violation](subject, machines),
  'orders-split': ({ subject }, { shop }) => shop.split(subject),
  'shop-closed': ({ failure }, { shop }) => shop.closed[failure.kind](failure),
  'shop-open': ({ subject }, { shop }) => shop.open(subject),
  'orders-lost': ({ count }, { t }) => t.ordersLost(count),
  'orders-missing': ({ subject, count }, { t }) => t.ordersMissing(subject, count),
  'files-lost': (_, { health }) => health.dataLost,
  harm: ({ harm, subject: [what = ''] }, { t }) => t.harm[harm](what),
  misfire: ({ phase, shot }, { t }) => t.shot[phase](shot),

  token: ({ down }, { t }) => (down.length > 0 ? t.unnoticed(down) : t.lostContact),
  consensus: (_, { t }) => t.regrouping,
  qdevice: (_, { t }) => t.awaitsVote,
  race: ({ subject }, { t }) => t.race(subject),
  watchdog: ({ subject }, { t }) => t.watchdog(subject),
  fencing({ shot, phase, delayMs, isTargetRunning }, { t, language }) {
    if (phase === 'delayed') return t.shot.delayed(shot, durationText(delayMs, language, delayMs < 1000 ? 1 : 0));
    if (phase === 'watchdog') return t.shot.watchdog(shot);

    return isTargetRunning ? t.shot.trying(shot) : t.shot.firing(shot);
  },
  unnoticed: ({ subject: [id = ''], machine, isMonitored }, { language }) =>
    withoutStop(mechanismMessages[language].unnoticed(id, machine, isMonitored)),
  step: ({ step }, { t }) => t.step[step.operation](step),
  'all-stopped': (_, { t }) => t.allStopped,
  'needs-fence-device': (_, { t }) => t.needsFenceDevice,

  'two-quorums': (_, { health }) => health.twoQuorums,
  stalled: ({ subject: [machine = ''] }, { health }) => health.stalled(machine),
  issue: (statement, { health }) =>
    (statement.isServing ? health.servingBut : health.alone)(clauseOf(statement, health)),
  outage: ({ subject }, { health }) => health.outage(subject),
  unusable: ({ subject }, { t }) => t.startedButUnusable(subject),
  'storage-lost': ({ subject }, { health }) => health.storageLost(subject),
  'awaits-locks': ({ subject }, { health }) => health.awaitsLocks(subject),
  unanswered({ subject: [endpoint], isStarted }, { t }) {
    if (endpoint === undefined) return t.serviceFails;
    return isStarted ? t.startedButSilent(endpoint) : t.nothingAnswers(endpoint);
  },
  'wrong-answer': ({ subject: [endpoint] }, { t }) =>
    endpoint === undefined ? t.serviceFails : t.wrongAnswer(endpoint),
  'order-refused': ({ subject }, { t }) => t.orderRefused(subject),
  unconfigured: ({ hasEarlier }, { t }) => (hasEarlier ? t.unconfiguredStep : t.unconfigured),
  'service-stopped': ({ subject }, { health }) => health.issue.stopped([], subject),

  'locks-held': ({ subject, holders }, { storage }) => storage.locksHeld(subject, holders),
  'writes-refused': ({ subject }, { storage }) => storage.writesRefused(subject),
  'fenced-mount': ({ subject }, { storage }) => storage.fencedMount(subject),
  'awaits-grace': ({ subject }, { storage }) => storage.awaitsGrace(subject),
  'path-lost': (_, { storage }) => storage.pathLost,
  'local-export': ({ paths, machine }, { storage }) => storage.localExport(paths, machine),
  'no-acl': ({ subject, server }, { storage }) => storage.noAcl(server, subject),
  'old-initiator-name': ({ subject }, { storage }) => storage.oldName(subject),
  'writes-fail': ({ subject, path }, { storage }) => storage.writesFail(subject, path),
  'owns-group': ({ subject: [group = ''], machine }, { storage }) => storage.ownsGroup(machine, group),
  'logged-in': ({ subject }, { storage }) => storage.loggedIn(subject),
  'sessions-down': ({ subject }, { storage }) => storage.sessionsDown(subject),
  exports: ({ subject: [server = ''], luns }, { storage }) => storage.exports(server, luns),
  'storage-step': ({ step, subject: [name = ''], machines }, { storage }) => storage.step[step](name, machines),

  'took-over'({ subject, fenced, waitedMs }, { t, language }) {
    const time = durationText(waitedMs, language);
    return fenced.length > 0 ? t.fencedAndTookOver(fenced, subject, time) : t.tookOver(subject, time);
  },
  'came-back'({ waitedMs, outages }, { t, language }) {
    const time = durationText(waitedMs, language);
    return outages > 1 ? withoutStop(accountMessages[language].waited(time, outages)) : t.cameBack(time);
  },
  formed: ({ nodes }, { t }) => t.formed(nodes),

  healthy: (_, { health }) => health.healthy,
  serving: (_, { health }) => health.serving,
  serves: ({ machine, subject: [address = ''] }, { health }) => health.serves(machine, address),
  pings: ({ machine, subject: [address = ''] }, { t }) => t.pings(machine, address),
  answers: ({ isFinal }, { health }) => (isFinal ? health.unproven : health.answers),
  unverified: (_, { health }) => health.unverified,
  online: ({ nodes, areAllStarted }, { t }) => (areAllStarted ? t.onlineAndStarted(nodes) : t.online(nodes)),
  checking: (_, { health }) => health.checking,
  'no-cluster': (_, { health }) => health.noCluster,
};

export const isHeadline = (statement: Statement): statement is Headline => Object.hasOwn(TITLES, statement.kind);

export function titleOf<K extends HeadlineKind>(statement: Statement<K>, language: Language): string {
  return TITLES[statement.kind](statement, {
    t: sentenceMessages[language],
    health: healthMessages[language],
    storage: storageMessages[language],
    shop: shopMessages[language],
    language,
  });
}
