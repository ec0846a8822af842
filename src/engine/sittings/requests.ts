import { linkedLab } from '../../drills/linked-lab';
import type { LabFiles } from '../../lab/format/files';
import { reviewKey, sittingKey } from '../../lab/format/sitting-key';
import type { ToolSetName } from '../../world/tool-set';
import { reproduceRun } from '../class/reproduce-run';
import type { Run } from '../class/run';
import { leaveLab } from '../clusters/switching';
import type { Engine } from '../engine';
import type { ImportedLabs } from '../persistence/imported-labs';
import { stateOf } from '../portfolio/lab-work';
import { branchesOf, isCopy, type Moment } from '../replay/input-log';
import { type JournalEntry, journalBetween } from '../replay/journal';
import { stageOf } from '../replay/stage-of';
import { eraseSitting, storedSittings } from './remains';
import { finished, logOf, sittingPaper, sittingRun } from './run';

/** What the class server has of a sitting. A paper without `files` or `code` is a built-in lab. */
interface SittingRecord {
  readonly sitting: { readonly id: string };
  readonly paper: {
    readonly id: string;
    readonly files?: LabFiles;
    readonly code?: string;
    readonly tools?: ToolSetName;
  };
  readonly seed: number;
  readonly entries: readonly unknown[];
}

/** Stores the student's paper as a lab, and returns its key. */
async function keepPaper(
  labs: ImportedLabs,
  { sitting, paper, seed, entries }: SittingRecord,
  keyOf: typeof sittingKey,
): Promise<string> {
  const { id, files, code, tools = 'course' } = paper;
  const lab = files ?? (await (code ? linkedLab(code) : labs.engine.labSession.catalogue.files?.(id))) ?? {};
  return labs.keep(await sittingPaper({ seed, entries }, lab), { key: keyOf(id, sitting.id), seed, tools });
}

/** Whether this browser's log has everything that is `known` to the server. */
function isUpToDate(own: Moment | undefined, known: Moment): boolean {
  if (!own || isCopy(own.branch)) return false;

  const last = branchesOf(known).length - 1;
  const [change] = journalBetween(known, own);
  if (!change || change.branch > last) return true;
  return change.branch === last && !change.begins && change.kept === known.entries && change.end.time >= known.time;
}

/** Replaces this browser's work in the lab with the server's. */
async function install(engine: Engine, lab: string, entries: readonly unknown[], adapt = (run: Run) => run) {
  const { world, start } = await engine.startWorlds.of(lab);
  const run = sittingRun(entries, start);
  if (!run) throw new Error('the class server’s record of this sitting is damaged');

  const stage = { ...stageOf(engine, engine.options.factory), start: async () => world };
  const options = { stage, recorded: { verdicts: {} }, observe: () => ({}) };
  const { closed, moment } = await reproduceRun(adapt(run), '', options);
  await engine.replace(closed, 'import', { from: moment });

  // Nothing may lead back to work that the server's has replaced, or to a review.
  engine.persistence.checkpoints.replace([]);
  engine.persistence.setExam(null);
}

function admit(engine: Engine, lab: string, known: Moment | null): void {
  const { sittingAccess, inputFeed, timeline, terminals, options } = engine;
  const send = (entries: readonly JournalEntry[], isFinal = false) =>
    options.emit({ kind: 'sitting.input', lab, entries, isFinal });
  const sendFinish = () => {
    inputFeed.publish(engine.lab, timeline.log.moment, terminals.states);
    send([], true);
    void engine.save();
  };

  sittingAccess.admit({
    lab,
    state: 'running',
    onFinish: () => void engine.act(sendFinish),
    onLeave: inputFeed.subscribe(lab, known, send),
  });
}

function answersOf(labs: ImportedLabs) {
  const { engine } = labs;
  const { sittingAccess } = engine;

  async function prepare(record: SittingRecord, keyOf = sittingKey): Promise<string> {
    sittingAccess.admit(undefined);
    await engine.persistence.restore(engine.lab);
    return keepPaper(labs, record, keyOf);
  }

  return {
    /** Opens a sitting where the server has it, and reports its input from now on. True if this browser's work had diverged. */
    async enter(record: SittingRecord) {
      const lab = await prepare(record);
      const known = logOf(record.entries);
      const own = (await stateOf(engine, lab))?.moment;
      const isCurrent = known && isUpToDate(own, known);
      const hasDiverged = Boolean(own && known && !isCurrent && !isUpToDate(known, own));
      if (!isCurrent) await install(engine, lab, record.entries);

      await engine.openLab(lab);
      engine.loop.setSpeed(1);
      admit(engine, lab, known);
      void engine.save();
      return hasDiverged;
    },
    /** Opens the graded work as a copy, which the sitting can't continue from if it is reopened. */
    async review(record: SittingRecord) {
      const lab = await prepare(record, reviewKey);
      await install(engine, lab, record.entries, (run) => finished({ ...run, start: { ...run.start, shared: true } }));

      await engine.openLab(lab);
      sittingAccess.admit({ lab, state: 'review' });
      return lab;
    },
    setRunning: async (isRunning: boolean) => sittingAccess.setRunning(isRunning),
    leave: async () => sittingAccess.admit(undefined),
    closeLab: () => leaveLab(engine),
    stored: () => storedSittings(labs),
    erase: (lab: string) => eraseSitting(labs, lab),
    async reserve(exams: readonly string[]) {
      sittingAccess.reserved = exams;
    },
  };
}

/** The requests behind the protocol's single `sitting` request. This module is loaded on demand. */
export type SittingRequests = ReturnType<typeof answersOf>;

export function answerSitting(labs: ImportedLabs, [name, ...params]: readonly unknown[]): Promise<unknown> {
  const answer = answersOf(labs)[name as keyof SittingRequests] as (...params: unknown[]) => Promise<unknown>;
  return answer(...params).finally(() => labs.engine.loop.rebase());
}
