/** Reads the given files into evidence. */

import { baseName } from '../machine/files';
import { type Disagreement, disagreementsIn } from './account/views';
import { type Plan, plansOf } from './evidence/plans';
import { newestConf } from './files/cluster-files';
import { type Contents, contentsOf } from './files/contents';
import { type CorosyncSettings, readCorosyncConf } from './files/corosync-conf';
import { type MonitorStatus, readMonitorStatus } from './files/crm-mon';
import { assumptionsFor, inputsOf } from './files/inputs';
import { zoneStatedIn } from './files/status-events';
import { type GivenFile, unpack } from './files/unpack';
import { pairsIn } from './harmless';
import { LogFacts } from './logs/facts';
import { type LogGap, logGaps } from './logs/gaps';
import { piecesOf } from './logs/log-file';
import { type MergedLog, mergeLogs } from './logs/merge';
import { isUnnamed } from './logs/writer';
import { pastedNotices } from './pasted';
import { monitorStatusOf, timeOfStatus } from './pasted/status/account';
import { IncidentError, type Notice, notice, skipped } from './problems';
import { type Replay, replay } from './replay';
import { Secrets } from './secrets';
import { storyMessages } from './story/messages';
import { clockText, dateText } from './time-text';

export type Phase = 'unpacking' | 'logs' | 'scheduling';

export interface Reading {
  readonly contents: Contents;
  readonly secrets: Secrets;
  /** Collected before the logs are parsed, so that unpacking them again does not add to the peak of memory. */
  readonly pairs: ReadonlySet<string>;
  readonly merged: MergedLog;
  readonly facts: LogFacts;
  readonly replayed: Replay;
  readonly plans: readonly Plan[];
  readonly corosync: CorosyncSettings | null;
  /** The newest of crm_mon's. */
  readonly status: MonitorStatus | null;
  /** Each status by itself, in the order of the files and lines. */
  readonly singleStatuses: readonly MonitorStatus[];
  readonly disagreements: readonly Disagreement[];
  readonly notices: readonly Notice[];
  /** The paths of all files that were empty, were not understood or could not be read. */
  readonly unread: readonly string[];
}

/** So many files or inputs are named in a notice. */
const NAMED_MAX = 10;

/** Throws IncidentError. */
export async function read(
  given: readonly GivenFile[],
  onProgress: (phase: Phase, fraction: number) => void,
): Promise<Reading> {
  const unpacked = await unpack(given, (fraction) => onProgress('unpacking', fraction));
  const contents = contentsOf(unpacked.files.splice(0));
  const errors = [...unpacked.errors, ...contents.errors];
  const attempt = <Result>(reader: () => Result): Result[] => {
    try {
      return [reader()];
    } catch (error) {
      if (!(error instanceof IncidentError)) throw error;
      errors.push(error);
      return [];
    }
  };
  const { inputs, notices } = inputsOf(contents.cibs);
  const texts = [...contents.cibs, ...contents.logs, ...contents.untimed];
  const secrets = new Secrets(piecesOf(...texts));
  const pairs = pairsIn(piecesOf(...texts));
  const [statusTime] = contents.pasted.statuses.flatMap((each) => timeOfStatus(each, 0) ?? []);
  const stamped = [
    ...contents.statuses.map(({ text }) => text),
    ...contents.pasted.statuses.flatMap(({ fencing, failures }) =>
      [...fencing, ...failures].map(({ line }) => line.text),
    ),
  ];
  const clock = { time: statusTime, zone: stamped.map(zoneStatedIn).find(Boolean) };
  const merged = mergeLogs(contents.logs, inputs, (fraction) => onProgress('logs', fraction), clock);
  const replayed = replay(inputs, merged.offsets, secrets, (fraction) => onProgress('scheduling', fraction));
  errors.push(...replayed.errors);
  const conf = newestConf(contents.corosyncConfs, inputs.at(-1)?.path);
  const [corosync = null] = conf ? attempt(() => readCorosyncConf(conf)) : [];
  const statuses = contents.statuses.flatMap((file) => attempt(() => readMonitorStatus(file, merged.zone, secrets)));
  const latest = merged.lines.at(-1)?.time ?? inputs.at(-1)?.time ?? given[0]?.time ?? 0;
  const pasted = monitorStatusOf(contents.pasted.statuses, latest, merged.zone, secrets);
  const singleStatuses = [
    ...statuses,
    ...contents.pasted.statuses.flatMap((each) => monitorStatusOf([each], latest, merged.zone, secrets) ?? []),
  ];
  const disagreements = disagreementsIn(singleStatuses);
  if (pasted) statuses.push(pasted);
  const [status = null] = statuses.sort((a, b) => b.state.time - a.state.time);
  const facts = new LogFacts(
    merged.lines,
    replayed.names.size > 0 ? replayed.names : (corosync?.names ?? new Map()),
    merged.controllerSpans,
  );
  const { steps } = replayed;
  // A log that somebody chose is told even without the cluster's lines. Any archive may hold such a log.
  const hasChosenLog =
    errors.length === 0 &&
    contents.logs.some(({ isFromArchive }) => !isFromArchive) &&
    merged.lines.some(
      (line) =>
        line.daemon !== '' ||
        line.level !== 'notice' ||
        /\b(?:LOG|INFO|WARN|WARNING|ERROR|FATAL|PANIC)\b/.test(line.text),
    );
  if (steps.length + facts.coverage.size + contents.untimed.length === 0 && !hasChosenLog && !corosync && !status)
    throw errors[0] ?? new IncidentError('no-cib', named(given.map(({ path }) => path)));

  const { plans, missing, differing } = plansOf(replayed.plans, steps, facts);
  const unlogged = [...facts.names.values()].filter((name) => !facts.coverage.has(name)).map(storyMessages.en.node);
  const unknown = [...contents.unknown, ...merged.unread];
  notices.push(...assumptionsFor(replayed.inputs));
  if (contents.untimed.length > 0) notices.push(notice('untimed', named(contents.untimed.map(({ path }) => path))));
  if (steps.length === 0) notices.push(notice('no-inputs'));
  else if (merged.lines.length + contents.untimed.length === 0) notices.push(notice('no-logs'));
  if (facts.coverage.size > 0 && ![...facts.coverage.keys()].some(isUnnamed) && unlogged.length > 0)
    notices.push(notice('logs-missing', unlogged.join(', ')));
  const gaps = logGaps(facts).map((gap) => gapText(gap, merged.zone));
  if (gaps.length > 0) notices.push(notice('log-gaps', named(gaps)));
  if (steps.length > 0 && missing.length > 0) notices.push(notice('inputs-missing', String(new Set(missing).size)));
  if (differing.length > 0) notices.push(notice('decisions-differ', named(differing)));
  const leftOut = [
    ['not-understood', unknown],
    ['empty', contents.empty],
    ['binary-journals', unpacked.journals],
  ] as const;
  for (const [kind, paths] of leftOut)
    if (paths.length > 0)
      notices.push(notice(kind, named(paths.map((path) => (paths.length > 3 ? baseName(path) : path)))));
  // The notes on pasted text say this more exactly.
  const isNews = ({ kind }: Notice) =>
    !contents.pasted.cib || (kind !== 'no-logs' && (kind !== 'no-status' || !pasted));
  return {
    ...{ contents, secrets, pairs, merged, facts, replayed, plans, corosync, status, singleStatuses, disagreements },
    notices: [
      ...pastedNotices(
        contents.pasted,
        disagreements.some(({ isCurrent }) => isCurrent),
      ),
      ...replayed.notices,
      ...notices.filter(isNews),
      ...merged.notices,
      ...errors.slice(0, NAMED_MAX).map(skipped),
    ],
    unread: [...leftOut.flatMap(([, paths]) => paths), ...errors.map(({ file }) => file)],
  };
}

const gapText = ({ node, from, to }: LogGap, zone: number): string =>
  `${storyMessages.en.node(node)} ${dateText(from, zone)} ${clockText(from, zone)}–${clockText(to, zone)}`;

function named(names: readonly string[]): string {
  const distinct = [...new Set(names)];
  return (
    distinct.slice(0, NAMED_MAX).join(', ') + (distinct.length > NAMED_MAX ? ` (+${distinct.length - NAMED_MAX})` : '')
  );
}
