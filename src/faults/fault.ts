import * as z from 'zod/mini';
import en from 'zod/v4/locales/en.js';

z.config(en());

/**
 * The schema of faults, shared by the page's fault menu, `{"fault":{…}}` lines in transcripts, and lab exams. Each
 * fault has an inverse, and `heal` clears them all.
 */

/** A machine's short name. */
const machine = z.string();
/** A virtual network; all networks if omitted. */
const network = z.optional(z.string());
const positive = z.number().check(z.positive());

/** Switches, resets, crashes or freezes a machine. */
const power = z.strictObject({
  kind: z.literal('power'),
  machine,
  /**
   * `crash`: a kernel panic, followed by a reboot if `kernel.panic` is set. `freeze`: all processes stop until `thaw`,
   * and so does the watchdog, while the clock keeps running.
   * `pause`: the machine is suspended until `thaw`, even while it boots.
   */
  action: z.enum(['on', 'off', 'reset', 'crash', 'shutdown', 'reboot', 'freeze', 'pause', 'thaw']),
});

/** The cable of one NIC. */
const cable = z.strictObject({ kind: z.literal('cable'), machine, nic: z.string(), plugged: z.boolean() });

/** One power cord of a server in a rack. The server runs while any cord feeds it. */
const cord = z.strictObject({
  kind: z.literal('cord'),
  machine,
  /** The address of the PDU that the cord leads to. */
  pdu: z.string(),
  plugged: z.boolean(),
});

/**
 * The link between two machines, or between one and all others. Replaces earlier faults of that link; `cut: false`
 * repairs it. `cut` overrides `flap`, and both override `loss` and `delay`.
 */
const link = z
  .strictObject({
    kind: z.literal('link'),
    network,
    from: machine,
    to: z.optional(machine),
    /** Affects only packets from `from` to `to`. */
    oneWay: z.optional(z.boolean()),
    cut: z.optional(z.boolean()),
    /** Packet loss in percent. With loss or delay, corosync fails more often than on real nodes, so don't take a safe limit from it. */
    loss: z.optional(z.number().check(z.minimum(0), z.maximum(100))),
    /** Added latency in milliseconds. */
    delay: z.optional(z.number().check(z.minimum(0))),
    /** Alternates between `down` seconds cut and `up` seconds working. */
    flap: z.optional(z.strictObject({ down: positive, up: positive })),
  })
  .check(
    z.refine(
      ({ cut, loss, delay, flap }) => [cut, loss, delay, flap].some((each) => each !== undefined),
      'says none of cut, loss, delay and flap',
    ),
  );

/** Cuts the machines in `island` off from the other guests. Replaces the link faults and splits of that network. */
const split = z.strictObject({ kind: z.literal('split'), network, island: z.array(machine).check(z.minLength(1)) });

/** Signals the daemons with a given name (`corosync`, `pacemaker-controld`), or the server of a resource. */
const process = z
  .strictObject({
    kind: z.literal('process'),
    machine,
    name: z.optional(z.string()),
    resource: z.optional(z.string()),
    /** SIGKILL, SIGSTOP or SIGCONT. */
    action: z.enum(['kill', 'stop', 'continue']),
  })
  .check(
    z.refine(({ name, resource }) => (name === undefined) !== (resource === undefined), 'takes a name or a resource'),
  );

/** Fills a file system or slows a disk. `free` and `fast` undo that. */
const disk = z.strictObject({
  kind: z.literal('disk'),
  machine,
  /** `fill` uses up the file system that holds `path`. `slow` adds `delay` to every resource agent action but a repeated monitor, to `sync` and unbuffered `dd`. */
  action: z.enum(['fill', 'free', 'slow', 'fast']),
  /** Default: `/`. */
  path: z.optional(z.string().check(z.startsWith('/'))),
  /** In milliseconds. The default, 30000, exceeds most operation timeouts. */
  delay: z.optional(positive),
});

/** Makes fencing of a machine fail, hang or work again. */
const fence = z.strictObject({
  kind: z.literal('fence'),
  machine,
  state: z.enum(['fails', 'hangs', 'works']),
});

/**
 * Load that other work adds to a machine; 0 removes it. The load average follows within minutes. Above twice
 * `load-threshold` per processor, the cluster runs one action at a time for every two nodes.
 */
const load = z.strictObject({ kind: z.literal('load'), machine, average: z.number().check(z.minimum(0)) });

export const PRESETS = ['isolate', 'halves', 'one-way', 'flapping', 'fence-race', 'slow-disk', 'random'] as const;

/** A named scenario, which is adapted to the running cluster. */
const preset = z.strictObject({
  kind: z.literal('preset'),
  preset: z.enum(PRESETS),
  /** Default: the first node, or for `random` one that the seed picks. */
  machine: z.optional(machine),
  /** For `random`: the same seed gives the same fault in the same cluster. */
  seed: z.optional(z.int()),
});

/** Clears the active faults. It switches no machine on, resumes no paused one, and starts no killed daemon. */
const heal = z.strictObject({ kind: z.literal('heal') });

export const faultSchema = z.discriminatedUnion('kind', [
  power,
  cable,
  link,
  split,
  process,
  disk,
  fence,
  load,
  cord,
  preset,
  heal,
]);

/**
 * Something that goes wrong, as data. Use it instead of changing the world directly: it can be validated, logged and
 * replayed, and means the same in the page, an exam and the stress test.
 */
export type Fault = z.infer<typeof faultSchema>;
export type FaultOf<Kind extends Fault['kind']> = Extract<Fault, { kind: Kind }>;
export type PowerAction = FaultOf<'power'>['action'];
export type PresetName = (typeof PRESETS)[number];

/** Validates a fault. Returns a one-line description of the first problem, or null. */
export function faultProblem(value: unknown): string | null {
  const result = z.safeParse(faultSchema, value);
  const issue = result.error?.issues[0];
  if (!issue) return null;
  const place = ['fault', ...issue.path.map(String)].join('.');
  const kinds = faultSchema.def.options.flatMap((option) => [...(option._zod.propValues?.kind ?? [])]);
  const message = issue.code === 'invalid_union' ? `expected one of ${kinds.join(', ')}` : issue.message;
  return `${place}: ${message}`;
}
