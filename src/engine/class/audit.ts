import * as z from 'zod/mini';
import type { World } from '../../world/world';
import type { LabPort } from '../ports';
import type { InputAction } from '../replay/input-log';
import { RefusalError } from './refusal';
import type { Run } from './run';

/** Two things in a log aren't input but what the student's engine says. They are checked, not believed. */

const FOLDER = '^machines/[^/]+/(volumes/[^/]+/)?root(/entries/[^/]+)*';
const HISTORY = String.raw`${FOLDER}/entries/\.bash_history`;
const number = z.number();

/** Undo leaves shells their history, and changes nothing else. */
const UNDO_WRITES: readonly (readonly [place: RegExp, value: z.ZodMiniType])[] = [
  [/^cause$/, z.null()],
  [/^machines\/[^/]+\/volumes\/[^/]+\/dirty$/, z.literal(true)],
  [new RegExp(`${FOLDER}/mtime$`), number],
  [new RegExp(`${HISTORY}/content$`), z.string()],
  [
    new RegExp(`${HISTORY}$`),
    z.strictObject({
      kind: z.literal('file'),
      content: z.string(),
      mode: z.literal(0o600),
      uid: number,
      gid: number,
      mtime: number,
    }),
  ],
];

/** Throws RefusalError. */
export function auditPatches({ legs }: Run): void {
  for (const { op, path, value } of legs.flatMap(({ patches = [] }) => patches)) {
    const place = path.map((name) => String(name).replaceAll('/', '%2F')).join('/');
    const fits = UNDO_WRITES.some(([where, what]) => where.test(place) && z.safeParse(what, value).success);
    if (op === 'remove' || !fits) throw new RefusalError('patch', place.replaceAll('/entries', ''));
  }
}

/** A goal is noted a little after it was met; a clock that hurries makes so many worlds meanwhile. */
const WORLDS_KEPT = 4_000;
/** Probes take longer than expressions: they are tried in so many of the last worlds, and as many spread over the rest. */
const WORLDS_PROBED = 40;

/** Sees the worlds of a replay go by, and confirms that a goal which is noted as reached was met in one of them. */
export class Witness {
  readonly #lab: LabPort;
  #seen: World[] = [];

  constructor(lab: LabPort) {
    this.#lab = lab;
  }

  see(world: World): void {
    if (world.machines === this.#seen.at(-1)?.machines && world.lab === this.#seen.at(-1)?.lab) this.#seen.pop();
    if (this.#seen.push(world) > 2 * WORLDS_KEPT) this.#seen = this.#seen.slice(-WORLDS_KEPT);
  }

  /** Throws RefusalError. */
  async hear(deed: InputAction, present: World): Promise<void> {
    if (deed.kind !== 'reached') return;
    if (deed.lab !== this.#lab.id) throw new RefusalError('other-lab', deed.lab);
    const doubted = new Set(deed.goals.filter((goal) => present.lab?.reached[goal] === undefined));
    for await (const met of this.#recall(present)) {
      for (const goal of met) doubted.delete(goal);
      if (doubted.size === 0) return;
    }
    throw new RefusalError('unwitnessed', [...doubted].join(', '));
  }

  /** The goals that were met, world by world, the likeliest first. */
  async *#recall(present: World): AsyncGenerator<readonly string[]> {
    const met = async (world: World) =>
      (await this.#lab.grade(world)).flatMap(({ goal, verdict }) => (verdict === 'met' ? [goal] : []));
    yield met(present);
    const worlds = this.#seen.toReversed();
    for (const world of worlds) yield this.#lab.latchedGoalsMet(world);
    const stride = Math.ceil(worlds.length / WORLDS_PROBED);
    for (const [at, world] of worlds.entries()) if (at < WORLDS_PROBED || at % stride === 0) yield met(world);
  }
}
