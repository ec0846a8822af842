/** The failed actions and the fencing history of a status, with the fields that crm_mon's XML has for them. */

type Fields = Record<string, string | undefined>;

export const FAILURE_START =
  /^(?:\S+_[a-z-]+_\d+ (?:on\b|\(node=)|\S+ (?:\S+-interval )?[a-z_-]+ on \S+ (?:returned|could not)\b)/;
export const FENCING_START =
  /^(reboot|turning off|off|poweroff|unfencing|turning on|on) of (\S+) (?=by \S+ for |for \S+@|failed|successful|pending)/;

const CTIME = String.raw`\w{3} \w{3} \d\d? \d\d:\d\d:\d\d \d{4}`;
const DATE = new RegExp(String.raw`${CTIME}|\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)?(?:Z| ?[+-]\d\d:\d\d)?`, 'g');
const SENTENCE =
  /^(\S+) (\S+-interval )?([a-z_-]+) on (\S+) (?:returned '([^']*)'(?: \((.*)\)| because '(.*)')?|could not be executed \(([^:()]*)(?:: (.*))?\)(?: because '(.*)')?)(?: at .*| after \S+)?$/;
const UNIT_MS = new Map([
  ['ms', 1],
  ['s', 1_000],
  ['m', 60_000],
  ['h', 3_600_000],
  ['d', 86_400_000],
]);

/** The last date in a text, since an exit reason may hold one too. */
export const dateIn = (text: string): string | undefined => text.match(DATE)?.at(-1);

const fieldIn = (text: string, name: string) => new RegExp(`\\b${name}='?([^,')]+)`).exec(text)?.[1];

const millisIn = (duration = '') =>
  [...duration.matchAll(/([\d.]{1,12})(ms|[smhd])/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (UNIT_MS.get(unit) ?? 0),
    0,
  );

export function failureIn(text: string): Fields | null {
  const [, resource, interval, task, host, result, ...details] = SENTENCE.exec(text) ?? [];
  if (resource) {
    const [reason, earlierReason, status, ...others] = details;
    return {
      op_key: `${resource}_${task === 'probe' ? 'monitor' : task}_${millisIn(interval)}`,
      node: host,
      status,
      exitstatus: result ?? status,
      exitreason: [reason, earlierReason, ...others].find(Boolean),
      'last-rc-change': dateIn(text),
      exec: String(millisIn(/ after (\S+)$/.exec(text)?.[1])),
    };
  }
  const [, key, node, exitstatus] =
    /^(\S+_[a-z-]+_\d+) on (\S+) '([^']*)' \(-?\d+\)/.exec(text) ??
    /^(\S+_[a-z-]+_\d+) \(node=([^,]+),.*\): (.+)$/.exec(text) ??
    [];
  if (!key) return null;
  const reason = /exit-?reason='(.*?)'(?:,? last-rc-change|,?$)/.exec(text)?.[1];
  return {
    op_key: key,
    node,
    status: fieldIn(text, 'status'),
    exitstatus,
    exitreason: reason === 'none' ? '' : reason,
    'last-rc-change': dateIn(text),
    exec: /exec=(\d+)ms/.exec(text)?.[1],
  };
}

export function fencingIn(text: string): Fields | null {
  const [start = '', action = '', target] = FENCING_START.exec(text) ?? [];
  const [, delegate, client, origin, status] =
    /^(?:(?:by (.+?) )?for ([^ @]+)@(\S+) (?:last )?)?(failed|success|pending)/.exec(text.slice(start.length)) ?? [];
  if (!target || !status) return null;
  return {
    target,
    status,
    action: action.replace('unfencing', 'on').replace(/^(?:turning |power)/, ''),
    delegate: delegate ?? fieldIn(text, 'delegate'),
    client: client ?? fieldIn(text, 'client'),
    origin: origin ?? fieldIn(text, 'origin'),
    completed: dateIn(text),
    'exit-reason': /failed \((?!a later)([^()]*)\)/.exec(text)?.[1],
  };
}
