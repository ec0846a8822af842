/** Faults are dealt like cards, and each paper's cluster and tasks are drawn to fit its fault. */
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { drawn } from '../site';
import type { ExamPlan } from './code';
import { type ExamFault, examFaults } from './exam-faults';
import type { Kind } from './kind';
import { breadthOf, broadestPaper, EXAM_BASES, kindsOn, modelPaper, type Outline, shuffled } from './model-paper';
import { seriesStartOf } from './series';
import { pick } from './task';

type Tasks = Pick<Outline, 'base' | 'kinds'>;

/** A fault, with tasks that are known to fit it. */
type Card = ExamFault & { readonly tasks: Tasks };

const DRAWS = 100;
/** By what share a paper's minutes may differ from the model's. */
const TOLERANCE = 0.15;

const minutesOf = (kinds: readonly Kind[]) => kinds.reduce((sum, { minutes }) => sum + minutes, 0);

/** `drawn` can be inverted, so a secret goes through a cryptographic hash. */
function seedFor({ seed, secret }: ExamPlan, purpose: string): number {
  if (secret === undefined) return drawn(seed, purpose);

  return new DataView(sha256(utf8ToBytes(`${secret} ${purpose}`)).buffer).getUint32(0);
}

/** The papers of one exam. All weigh as much as its model paper. */
export class Deck {
  /** The faults for which there is such a paper. */
  readonly cards: readonly Card[];
  readonly #library: readonly Kind[];
  readonly #plan: ExamPlan;
  readonly #model: Tasks;

  constructor(library: readonly Kind[], plan: ExamPlan) {
    const { base, model } = broadestPaper(library, plan);
    this.#library = library;
    this.#plan = plan;
    this.#model = { base, kinds: model };

    this.cards = examFaults().flatMap((fault) => {
      const fitsModel = fault.cause.bases.includes(base) && !model.some(fault.clashesWith);
      const tasks = fitsModel ? this.#model : this.#drawTasks(fault, plan.seed);
      return tasks ? { ...fault, tasks } : [];
    });
  }

  /** The papers of a series get every fault once before the deck is shuffled again. */
  deal(number: number): Outline {
    const size = this.cards.length;
    const start = seriesStartOf(number);
    const place = number - start - 1;
    const round = Math.floor(place / size);
    const card = shuffled(this.cards, seedFor(this.#plan, `faults ${start + round}`))[place - round * size] as Card;

    const tasks = this.#drawTasks(card, seedFor(this.#plan, `tasks ${number}`)) ?? card.tasks;
    return { ...tasks, cause: card.cause, seed: seedFor(this.#plan, `site ${number}`) };
  }

  #drawTasks({ cause, clashesWith }: ExamFault, seed: number): Tasks | undefined {
    const bases = EXAM_BASES.filter((base) => cause.bases.includes(base));
    const allowed = this.#library.filter((kind) => !clashesWith(kind));
    if (breadthOf(allowed, this.#plan) < breadthOf(this.#model.kinds, this.#plan)) return undefined;

    for (let draw = 0; draw < DRAWS; draw++) {
      const base = pick(seed, `base ${draw}`, bases);
      const pool = shuffled(kindsOn(allowed, base), drawn(seed, `kinds ${draw}`));
      // A paper spreads over the skills, so a skill's only kind would be in all of them. The first draws leave half out.
      const part = pool.slice(0, Math.ceil(pool.length * (0.5 + draw / DRAWS)));
      const kinds = modelPaper(part, this.#plan).slice(0, this.#model.kinds.length);
      if (this.#weighsAsModel(kinds)) return { base, kinds };
    }
    return undefined;
  }

  #weighsAsModel(kinds: readonly Kind[]): boolean {
    const model = this.#model.kinds;
    const isChosen = ({ skill }: Kind) => this.#plan.skills.includes(skill);

    return (
      kinds.length === model.length &&
      kinds.filter(isChosen).length >= model.filter(isChosen).length &&
      Math.abs(minutesOf(kinds) - minutesOf(model)) <= TOLERANCE * minutesOf(model) &&
      breadthOf(kinds, this.#plan) >= breadthOf(model, this.#plan)
    );
  }
}

export function dealPaper(library: readonly Kind[], plan: ExamPlan, studentSeed?: number): Outline {
  if (studentSeed !== undefined) return new Deck(library, plan).deal(studentSeed);

  // A practice paper's review has commands, so it must tell nothing about the class's exam of the same seed.
  return new Deck(library, { ...plan, seed: drawn(plan.seed, 'practice') }).deal(1);
}
