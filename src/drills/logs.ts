import { recover } from '../kernel/expected-errors';
import type { Lab } from '../lab/format/model';
import { performAction } from '../lab/grading/actions';
import { setupStagesOf } from '../lab/worlds/lab-world';
import { readFileIfThere } from '../machine/files';
import { Sandbox } from '../simulation/scripts/sandbox';
import { BoundedRegExp } from '../text/regex/bounded-regexp';
import { PatternLimitError } from '../text/regex/limit';
import type { World } from '../world/world';
import type { AnswerKey } from './answer-key';

const PACEMAKER_LOG = '/var/log/pacemaker/pacemaker.log';
const WARNING = 4;

interface Line {
  readonly machine: string;
  readonly message: string;
  readonly isWarning: boolean;
  /** The same message before the incident, as from an earlier restart, is another event. */
  readonly isEarly?: boolean;
  readonly text: string;
}

/**
 * For each cause, the log lines that it alone produced: they are missing when the same history runs without it, and still there
 * when it runs without any other cause. Of an incident, those that match its pattern; of a latent cause, warnings and errors.
 * Null for a key that doesn't tell which actions belong to which cause, and in place of a cause's lines if its pattern is too
 * costly to match.
 */
export async function logsByCause(lab: Lab, key: AnswerKey, start: World): Promise<(string[] | null)[] | null> {
  if (key.causes.some(({ actions }) => actions === undefined)) return null;
  const [healthy] = await setupStagesOf(lab, start);
  const others: World[] = [];
  for (const { actions = [] } of key.causes) {
    const sandbox = new Sandbox(healthy);
    for (const [at, action] of lab.faults.entries()) if (!actions.includes(at)) await performAction(sandbox, action);
    others.push(sandbox.world);
  }
  // Which node is DC, every number, and the widths of the scheduler's columns may differ between two runs.
  const varying = new BoundedRegExp(`${Object.keys(start.machines).join('|')}|\\b[0-9a-f-]*\\d[0-9a-f-]*`, 'g');
  const gistOf = ({ message, isEarly }: Line) => `${isEarly} ${message.replace(varying, '').replace(/\s+/g, ' ')}`;
  return key.causes.map(({ log }, at) => {
    const pattern = log === undefined ? null : new BoundedRegExp(log);
    const produced = (linesOf: (world: World) => Line[]) => {
      const wanted = (world: World) => linesOf(world).filter((line) => pattern?.test(line.message) ?? line.isWarning);
      const gists = others.map((world) => new Set(wanted(world).map(gistOf)));
      const own = wanted(start).filter((line) =>
        gists.every((seen, other) => seen.has(gistOf(line)) !== (other === at)),
      );
      const said = own.map(({ machine, message }) => `${machine} ${message.replace(/\b\d+/g, '')}`);
      return own.filter((_, line) => said.indexOf(said[line] as string) === line).map(({ text }) => text);
    };
    return recover(PatternLimitError, null, () => {
      const journal = produced((world) => journalLines(world, key));
      // What no journal has, such as a change of the configuration.
      return journal.length > 0 || !pattern ? journal : produced(detailLines);
    });
  });
}

/** From all machines since the first mistake, in the order of time. */
function journalLines({ machines, epoch }: World, { changedAt, incidentAt }: AnswerKey): Line[] {
  return Object.values(machines)
    .flatMap(({ name, log }) => log.flatMap((entry) => (epoch + entry.time >= changedAt * 1000 ? { name, entry } : [])))
    .sort((x, y) => x.entry.time - y.entry.time)
    .map(({ name, entry: { time, identifier, message, priority } }) => ({
      machine: name,
      message,
      isWarning: priority <= WARNING,
      isEarly: epoch + time < incidentAt * 1000,
      text: `${new Date(epoch + time).toISOString().slice(11, 19)} ${name} ${identifier}: ${message.trim()}`,
    }));
}

const detailLines = ({ machines }: World): Line[] =>
  Object.values(machines).flatMap((machine) =>
    (readFileIfThere(machine, PACEMAKER_LOG) ?? '')
      .split('\n')
      .map((text) => ({ machine: machine.name, message: text, isWarning: false, text })),
  );
