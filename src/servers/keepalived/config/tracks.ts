/** The blocks that define scripts and processes, and the lists that track them. */
import { findUser } from '../../../machine/accounts';
import type { TrackedProcess, TrackedScript, VrrpTrack } from '../../../world/keepalived';
import { defaultUser, splitCommand } from './commands';
import { type Context, requireDevice } from './context';
import { PROCESS } from './keywords';
import type { Keywords, Parser } from './parser';

const COUNT_MAX = 2 ** 31 - 1;
const SECONDS_MAX = 4294;

export function readWeight(parser: Parser, track: VrrpTrack, block: string): void {
  const { words } = parser;
  if (words.includes('reverse') || words.includes('noreverse')) track.isReversed = words.includes('reverse');
  if (!words.includes('weight')) return;
  const text = parser.value(words.indexOf('weight') + 1);
  if (track.kind === 'file') {
    const complaint = `Weight (${text}) for ${block} ${track.name} must be between [-254..254] inclusive. Ignoring...`;
    track.weight = parser.number(-254, 254, complaint, text) ?? track.weight;
  } else
    track.weight = parser.number(-253, 253, `${block} ${track.name} weight ${text} must be in [-253, 253]`, text) ?? 0;
}

export function readScript(context: Context): void {
  const { parser, machine } = context;
  const name = parser.value();
  const track: VrrpTrack = { kind: 'script', name, weight: 0, isReversed: false };
  const script: TrackedScript = {
    name,
    argv: [],
    user: '',
    intervalMs: 1000,
    timeoutMs: 0,
    rise: 1,
    fall: 1,
    isUp: null,
    status: 0,
    streak: 0,
    startedAt: 0,
    isRunning: false,
    isStale: true,
  };
  const read = (max: number, what: string, complaint: string) =>
    parser.number(1, max, `(${name}): vrrp script ${what} '${parser.value()}' ${complaint}`);
  parser.block({
    script: () => (script.argv = splitCommand(parser.value())),
    interval: () =>
      (script.intervalMs =
        (read(SECONDS_MAX, 'interval', `must be between 1 and ${SECONDS_MAX} - ignoring`) ?? 1) * 1000),
    timeout: () => (script.timeoutMs = (read(SECONDS_MAX, 'timeout', 'invalid - ignoring') ?? 0) * 1000),
    rise: () => (script.rise = read(COUNT_MAX, 'rise value', 'invalid, defaulting to 1') ?? 1),
    fall: () => (script.fall = read(COUNT_MAX, 'fall value', 'invalid, defaulting to 1') ?? 1),
    weight: () => readWeight(parser, track, 'vrrp_script'),
    user: () => (script.user = parser.value()),
    init_fail: () => (script.isUp = false),
  });
  script.timeoutMs ||= script.intervalMs;
  script.user ||= defaultUser(context);
  if (script.argv.length === 0) parser.report(`No script set for vrrp_script ${name} - removing`);
  else if (!findUser(machine, script.user))
    parser.report(`Unable to set default user for vrrp script ${name} - removing`);
  else if (!context.scripts.some((other) => other.name === name)) {
    context.scripts.push(script);
    context.trackable.push(track);
  }
}

export function readProcess({ parser, processes, trackable }: Context): void {
  const name = parser.value();
  const track: VrrpTrack = { kind: 'process', name, weight: 0, isReversed: false };
  const process: TrackedProcess = { name, command: '', matchesFullCommand: false, quorum: 1, isUp: false };
  const keywords = {
    process: () => (process.command = parser.value()),
    full_command: () => (process.matchesFullCommand = true),
    quorum: () =>
      (process.quorum = parser.number(1, COUNT_MAX, `(${name}): quorum '${parser.value()}' invalid - ignoring`) ?? 1),
    weight: () => readWeight(parser, track, 'vrrp_track_process'),
  };
  parser.block(keywords, PROCESS);
  processes.push(process);
  trackable.push(track);
}

export function trackKeywords(context: Context, owner: string, tracks: VrrpTrack[]): Keywords {
  const { parser, trackable } = context;
  const listOf = (kind: VrrpTrack['kind']) => () =>
    parser.list(() => {
      const name = parser.value(0);
      const defined = trackable.find((each) => each.kind === kind && each.name === name);
      if (kind === 'interface') requireDevice(context, name, `(${owner}) tracked interface ${name} doesn't exist`);
      else if (!defined) return parser.report(`(${owner}) track ${kind} ${name} not found, ignoring...`);
      const track = { kind, name, weight: 0, isReversed: false, ...defined };
      readWeight(parser, track, `track_${kind}`);
      return tracks.push(track);
    });
  return {
    track_script: listOf('script'),
    track_interface: listOf('interface'),
    track_process: listOf('process'),
    track_file: listOf('file'),
  };
}
