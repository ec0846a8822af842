import { suppress } from '../kernel/expected-errors';
import { plain } from '../kernel/plain';
import { FileError, readFileIfThere } from '../machine/files';
import { syslogStamp } from '../machine/local-time';
import { CONFIG, configuration, RULE, syslogFiles } from '../machine/syslog-config';
import { writeOrDrop } from '../storage/full-disk';
import type { Machine } from '../world/machine';
import type { LogEntry } from '../world/unit';
import type { World } from '../world/world';

/**
 * The file that records how far rsyslog has copied the journal: the last entry's time, and the number of entries with
 * that time.
 */
const POSITION = '/var/lib/rsyslog/imjournal.state';

/** How far rsyslog has copied the journal. */
export const syslogPosition = (machine: Machine): string | undefined => readFileIfThere(machine, POSITION);

const LEVELS = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];
const LEVEL_ALIASES = new Map([
  ['panic', 0],
  ['error', 3],
  ['warn', 4],
  ['*', 7],
]);

/** Whether a path is one of rsyslog's logs, or their directory. */
export function isSyslogPath(machine: Machine, path: string): boolean {
  return path === '/var/log' || syslogFiles(machine).includes(path);
}

function facilityOf({ facility, identifier, unit }: LogEntry): string {
  if (facility !== undefined) return facility;
  if (identifier === 'kernel') return 'kern';
  if (/^(sshd|sudo|su|login|passwd|chpasswd|(user|group)(add|del|mod))$/.test(identifier)) return 'authpriv';
  if (/^(crond|crontab)$/i.test(identifier)) return 'cron';
  if (identifier.startsWith('postfix')) return 'mail';
  return unit === null && identifier !== 'systemd' ? 'user' : 'daemon';
}

/**
 * Whether an rsyslog selector matches a log entry. Later parts add to earlier ones, or exclude entries with `none` and
 * `!`.
 */
function selects(selector: string, entry: LogEntry): boolean {
  let isSelected = false;
  for (const part of selector.split(';')) {
    const [, facilities = '', not, exactly, name = ''] = /^([^.]+)\.(!)?(=)?(.*)/.exec(part) ?? [];
    if (!facilities.split(',').some((each) => each === '*' || each === facilityOf(entry))) continue;
    const level = LEVEL_ALIASES.get(name) ?? LEVELS.indexOf(name);
    if (name === 'none') isSelected = false;
    else if (exactly ? entry.priority === level : entry.priority <= level) isSelected = !not;
  }
  return isSelected;
}

/** Appends to rsyslog's files what the journal has gained since the last call. */
export function flushSyslog(world: World, machine: Machine): void {
  const unit = machine.units['rsyslog.service'];
  if (!unit) return;
  const isRunning = unit.active === 'active';
  const lines = configuration(machine);
  const [lastTime = -1, lastCount = 0] = readFileIfThere(machine, POSITION)?.match(/\d+/g)?.map(Number) ?? [];
  const known = plain(machine.log).filter(({ time }) => isRunning || time <= unit.since);
  const fresh = known.filter(({ time }) => time >= lastTime).slice(lastCount);
  const last = fresh.at(-1);
  if (!last) return;
  const write = (path: string, text: string) => {
    // rsyslog drops what it can't write. The journal still has it.
    suppress(FileError, () =>
      writeOrDrop(machine, path, text, { time: world.epoch + world.now, mode: 0o600, append: true, makeParents: true }),
    );
  };
  for (const { text, file, since } of lines) {
    const [, selector, path] = RULE.exec(text) ?? [];
    // An rsyslog drop-in takes effect when rsyslog is restarted, and only for messages logged after the file was
    // written.
    if (!selector || !path || (file !== CONFIG && since > world.epoch + unit.since)) continue;
    const selected = fresh.filter(
      (entry) => (file === CONFIG || world.epoch + entry.time >= since) && selects(selector, entry),
    );
    if (selected.length > 0) write(path, selected.map((entry) => formatEntry(world, machine, entry)).join(''));
  }

  const position = `${last.time} ${known.filter(({ time }) => time === last.time).length}\n`;
  suppress(FileError, () =>
    writeOrDrop(machine, POSITION, position, { time: world.epoch + world.now, mode: 0o600, makeParents: true }),
  );
}

function formatEntry(world: World, machine: Machine, { time, hostname, identifier, pid, message }: LogEntry): string {
  const host = (hostname ?? machine.hostname).split('.')[0];
  const tag = pid === null ? identifier : `${identifier}[${pid}]`;
  return `${syslogStamp(machine, world.epoch + time)} ${host} ${tag}: ${message.replaceAll('\n', '#012')}\n`;
}
