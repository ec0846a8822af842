import * as z from 'zod/mini';
import en from 'zod/v4/locales/en.js';

z.config(en());

/**
 * Everything that can be done to a lab from outside, as data: what the fault bench sends, what `{"fault":{…}}` lines of transcripts
 * and the exams of labs hold. Each has a way back; `heal` takes all of them back.
 */

const machine = z.string();
/** A network of the hypervisor; absent: all of them. */
const network = z.optional(z.string());
const positive = z.number().check(z.positive());

const power = z.strictObject({
  kind: z.literal('power'),
  machine,
  /**
   * `crash`: the kernel panics, and boots again where `kernel.panic` says so. `freeze`: all processes stand still while the clock goes
   * on, until `thaw`.
   */
  action: z.enum(['on', 'off', 'reset', 'crash', 'shutdown', 'reboot', 'freeze', 'thaw']),
});

/** The cable of one NIC. */
const cable = z.strictObject({ kind: z.literal('cable'), machine, nic: z.string(), plugged: z.boolean() });

/** What lies between two machines, or between one and all others. It replaces what was there; `cut: false` repairs it. */
const link = z
  .strictObject({
    kind: z.literal('link'),
    network,
    from: machine,
    to: z.optional(machine),
    /** Only packets from `from` to `to`; the answers get through. */
    oneWay: z.optional(z.boolean()),
    cut: z.optional(z.boolean()),
    /** Per cent of packets that are lost. */
    loss: z.optional(z.number().check(z.minimum(0), z.maximum(100))),
    /** Milliseconds that a packet takes longer. */
    delay: z.optional(z.number().check(z.minimum(0))),
    /** Cut for so many seconds, and whole for so many, again and again. */
    flap: z.optional(z.strictObject({ down: positive, up: positive })),
  })
  .check(
    z.refine(
      ({ cut, loss, delay, flap }) => [cut, loss, delay, flap].some((each) => each !== undefined),
      'says none of cut, loss, delay and flap',
    ),
  );

/** No packet between these machines and the others. */
const split = z.strictObject({ kind: z.literal('split'), network, island: z.array(machine).check(z.minLength(1)) });

/** A signal for the processes of a name (`corosync`, `pacemaker-controld`), or for those that a resource runs. */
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

const disk = z.strictObject({
  kind: z.literal('disk'),
  machine,
  /** `fill` leaves no room on the file system of `path`; `slow` has whatever agents do there take `delay` longer. */
  action: z.enum(['fill', 'free', 'slow', 'fast']),
  /** Default: the root. */
  path: z.optional(z.string().check(z.startsWith('/'))),
  /** Milliseconds; default: longer than most operations may take. */
  delay: z.optional(positive),
});

/** The device that would fence a machine: it says that it can't, says nothing, or works. */
const fence = z.strictObject({
  kind: z.literal('fence'),
  machine,
  state: z.enum(['fails', 'hangs', 'works']),
});

/** Load average that other work on the host adds to a machine; 0 removes it. A busy cluster runs fewer actions at once. */
const load = z.strictObject({ kind: z.literal('load'), machine, average: z.number().check(z.minimum(0)) });

export const PRESETS = ['isolate', 'halves', 'one-way', 'flapping', 'fence-race', 'slow-disk', 'random'] as const;

/** Faults that are known by a name; what they do depends on the cluster that is there, see presets.ts. */
const preset = z.strictObject({
  kind: z.literal('preset'),
  preset: z.enum(PRESETS),
  /** Default: the first node. */
  machine: z.optional(machine),
  /** Of `random`: the same number gives the same fault in the same cluster. */
  seed: z.optional(z.int()),
});

export const faultSchema = z.discriminatedUnion('kind', [
  power,
  cable,
  link,
  split,
  process,
  disk,
  fence,
  load,
  preset,
  z.strictObject({ kind: z.literal('heal') }),
]);

export type Fault = z.infer<typeof faultSchema>;
export type FaultOf<Kind extends Fault['kind']> = Extract<Fault, { kind: Kind }>;
export type PowerAction = FaultOf<'power'>['action'];
export type PresetName = (typeof PRESETS)[number];

/** What is wrong with data that should be a fault, in a sentence; null: nothing. */
export function faultProblem(value: unknown): string | null {
  const result = z.safeParse(faultSchema, value);
  const issue = result.error?.issues[0];
  if (!issue) return null;
  const place = ['fault', ...issue.path.map(String)].join('.');
  const kinds = faultSchema.def.options.flatMap((option) => [...(option._zod.propValues?.kind ?? [])]);
  const message = issue.code === 'invalid_union' ? `expected one of ${kinds.join(', ')}` : issue.message;
  return `${place}: ${message}`;
}
