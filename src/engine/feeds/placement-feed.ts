import type { PlacementPart } from '../../course/placement-parts';
import type { placementOf } from '../../views/placement/placement';
import type { World } from '../../world/world';
import type { PublicView } from '../view';

const TOPICS: readonly (readonly [PlacementPart, RegExp])[] = [
  ['scores', /\b(scores?|stickiness|gateway)\b|점수|스티키니스|게이트웨이/i],
  ['constraints', /\b(colocat\w+|same node|move together|apart from|follows the promoted)\b|코로케이션/i],
  ['constraints', /\b(starts? (only )?(after|before)|and then (mounts|starts))\b|(다음|뒤|후)에 시작/i],
  ['priority', /\bfenc.*\bpriority\b|\bpriority\b.*\bfenc|우선순위.*펜싱/i],
  ['bans', /\b(promot\w+|the standby)\b|승격/i],
];

/** What a lab's picture shows of the scheduler's reasons. Only the goals that the student can read count. */
function labPartsOf({ lab, policy, locked }: PublicView): PlacementPart[] {
  const isWithheld = !policy.showsDiagnosis || !policy.showsFaults || locked.includes('why');
  if (!lab || policy.kind !== 'lab' || isWithheld) return [];

  const texts = lab.goals.flatMap(({ hidden, guard, text }) => (hidden || guard ? [] : [text.en, text.ko]));
  const parts = TOPICS.flatMap(([part, topic]) => (texts.some((text) => topic.test(text)) ? part : []));
  return [...new Set(parts)];
}

/** Derives the scheduler's reasons. Their code is loaded with the first lab that is about them. */
export class PlacementFeed {
  #read: typeof placementOf | null = null;
  #isRequested = false;
  readonly #changed: () => void;

  /** `changed` is called once the code has arrived. */
  constructor(changed: () => void) {
    this.#changed = changed;
  }

  /** Adds them to the view of `world`, if its lab is about them. */
  addTo(view: PublicView, world: World): PublicView {
    const parts = labPartsOf(view);
    if (parts.length === 0) return view;
    if (!this.#isRequested) void this.#load();

    const placement = this.#read?.(world, view.machines, parts);
    return placement ? { ...view, mechanism: { ...view.mechanism, placement } } : view;
  }

  async #load(): Promise<void> {
    this.#isRequested = true;
    this.#read = (await import('../../views/placement/placement')).placementOf;
    this.#changed();
  }
}
