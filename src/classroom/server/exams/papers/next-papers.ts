import { isSecretExam } from '../../../../course/syllabus/secret-exam';
import { seriesStartOf } from '../../../../drills/tasks/series';
import type { Paper } from '../../../sittings/protocol';
import { derivedBytes } from '../../codes';
import type { ClassStore } from '../../store';
import type { PaperOrder } from './draw-paper';
import type { PaperPool } from './paper-pool';

/** One paper that can't be set up is skipped. So many in a row show a mistake in the exam. */
const FAILURES_MAX = 3;

interface NextPapers {
  readonly orders: readonly PaperOrder[];
  readonly failure?: string;
}

/** The seeds of this class's papers 1, 2, 3… Nobody can guess them. */
function seedsOf(store: ClassStore, paper: Paper, dealt: ReadonlySet<number>): (number: number) => number {
  const derived = (number: number) => derivedBytes(store.secret, `paper ${paper.id} ${number}`).readUInt32BE() >>> 1;
  if (!paper.files || !isSecretExam(paper.files)) return derived;

  // A series spreads the faults evenly, so one that is begun goes on after new links, or from a backup.
  const [first = derived(0)] = dealt;
  return (number) => seriesStartOf(first) + number;
}

/** The papers that an exam's next `count` sittings get. They are the same after a restart, so that none is drawn twice. */
export function nextPapers(store: ClassStore, pool: PaperPool, paper: Paper, count: number): NextPapers {
  const dealt = new Set(store.sittings.all().flatMap(({ lab, seed }) => (lab === paper.id ? seed : [])));
  const seedOf = seedsOf(store, paper, dealt);
  const orders: PaperOrder[] = [];
  let failures = 0;

  for (let number = 1; orders.length < count; number++) {
    const seed = seedOf(number);
    const failure = pool.failureOf({ paper, seed });

    failures = failure === undefined ? 0 : failures + 1;
    if (failures >= FAILURES_MAX) return { orders, failure };
    if (failure === undefined && !dealt.has(seed)) orders.push({ paper, seed });
  }
  return { orders };
}
