import { entryOf } from '../../kernel/records';
import { syslogPosition } from '../../shell/syslog';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

/** The paths in a world at which merely running a command leaves traces. Anything else counts as a change. */
const TRACES = [
  /^\/(random|sequence|cause|history|steadyMonitors|queue)$/,
  /^\/machines\/[^/]+\/(nextPid|log|logins|notices|sudoTimestamps|unsynced|network\/(sockets|neighbours|connections))$/,
  /^\/machines\/[^/]+\/root\/entries\/(proc\/entries\/(?!sys\b)|dev\/entries\/fd\b)/,
  /\/(pacemaker\/controller\/work|filesystem\/glocks|mtime|\.bash_history|sh-np\.[\d.]+)$/,
];
const LOG_TEXT = /\/root\/entries\/var\/entries\/log\/.*\/content$/;
const MACHINE = /^\/machines\/[^/]+$/;
const PROCESS = /^\/machines\/[^/]+\/processes\/\d+$/;

type Fields = Readonly<Record<string, unknown>>;
const hasFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

/** Whether a transaction did something that the user could want back. Worlds share what is unchanged, so this is cheap. */
export const hasLastingChange = (before: World, after: World): boolean =>
  differs(before, after, '') || schedulesEvent(before, after);

/** A signal may do no more than that. Network traffic is left out: even a ping has the connections checked again. */
const schedulesEvent = (before: World, after: World): boolean =>
  after.queue.some(({ sequence }) => sequence >= before.sequence) &&
  Object.values(after.machines).every(({ name, network }) => network === entryOf(before.machines, name)?.network);

function differs(before: unknown, after: unknown, path: string): boolean {
  if (before === after || TRACES.some((trace) => trace.test(path))) return false;
  if (LOG_TEXT.test(path) && String(after).startsWith(String(before))) return false;
  // Undo ends every session anyway.
  if (PROCESS.test(path) && ((after ?? before) as Fields).session) return false;
  if (!hasFields(before) || !hasFields(after)) return true;
  if (MACHINE.test(path) && isSyslogFlush(before as unknown as Machine, after as unknown as Machine)) return false;

  const differsAt = (key: string) => {
    const old = entryOf(before, key);
    const present = entryOf(after, key);
    return old !== present && differs(old, present, `${path}/${key}`);
  };
  return (
    Object.keys(after).some(differsAt) ||
    Object.keys(before).some((key) => !Object.hasOwn(after, key) && differsAt(key))
  );
}

/** Log files are brought up to date, in a transaction of its own, when a command is about to read them. */
function isSyslogFlush(before: Machine, after: Machine): boolean {
  if (before.root === after.root || before.units !== after.units) return false;
  const position = syslogPosition(after);
  return position !== undefined && position !== syslogPosition(before);
}
