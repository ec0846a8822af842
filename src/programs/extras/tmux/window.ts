import { type Area, Pane } from './pane';

/** Two parts, beside or above each other, with a line between them. `share`: of the first. */
interface Split {
  readonly beside: boolean;
  share: number;
  readonly parts: readonly [Layout, Layout];
}
type Layout = Pane | Split;

export type Direction = 'L' | 'R' | 'U' | 'D';
export const LAYOUTS = ['even-horizontal', 'even-vertical', 'tiled'] as const;

const panesOf = (layout: Layout): Pane[] => (layout instanceof Pane ? [layout] : layout.parts.flatMap(panesOf));

function replaced(layout: Layout, pane: Pane, by: Layout | null): Layout | null {
  if (layout instanceof Pane) return layout === pane ? by : layout;
  const [first, second] = layout.parts.map((part) => replaced(part, pane, by));
  return first && second ? { ...layout, parts: [first, second] } : (first ?? second ?? null);
}

function evenly([first, ...rest]: readonly Layout[], beside: boolean): Layout {
  if (rest.length === 0) return first as Layout;
  return { beside, share: 1 / (rest.length + 1), parts: [first as Layout, evenly(rest, beside)] };
}

/** Panes that share the screen. */
export class Window {
  #layout: Layout | null;
  /** Cells that each split had to give away when it was last arranged; the innermost last. */
  readonly #splitSizes = new Map<Split, number>();
  zoomed = false;
  /** Keys go to all its panes. */
  synchronized = false;
  /** The one of `LAYOUTS` that was chosen last. */
  preset = -1;

  /** Without a title it is called after what runs in it. */
  constructor(
    readonly index: number,
    public active: Pane,
    public title: string | undefined,
  ) {
    this.#layout = active;
  }

  get name(): string {
    return this.title ?? this.active.command;
  }

  get panes(): Pane[] {
    return this.#layout ? panesOf(this.#layout) : [];
  }

  select(pane: Pane): void {
    if (pane !== this.active) this.zoomed = false;
    this.active = pane;
  }

  type(pane: Pane, keys: string): void {
    for (const each of this.synchronized ? this.panes : [pane]) each.device.input(keys);
  }

  split(pane: Pane, fresh: Pane, beside: boolean): void {
    this.#layout &&= replaced(this.#layout, pane, evenly([pane, fresh], beside));
  }

  remove(pane: Pane): void {
    const at = this.panes.indexOf(pane);
    this.#layout &&= replaced(this.#layout, pane, null);
    if (pane === this.active) this.select(this.panes[Math.max(0, at - 1)] ?? pane);
  }

  layOut(preset: number): void {
    const { panes } = this;
    this.preset = preset % LAYOUTS.length;
    const columns = [panes.length, 1][this.preset] ?? Math.round(Math.sqrt(panes.length));
    const rows = panes.flatMap((_, at) => (at % columns === 0 ? [evenly(panes.slice(at, at + columns), true)] : []));
    this.#layout = evenly(rows, false);
  }

  /** Moves the nearest line of a pane. */
  resize(pane: Pane, direction: Direction, cells: number): void {
    const [split, available = 1] =
      [...this.#splitSizes].findLast(
        ([each]) => each.beside === 'LR'.includes(direction) && panesOf(each).includes(pane),
      ) ?? [];
    if (split)
      split.share = Math.max(0, Math.min(1, split.share + ('LU'.includes(direction) ? -cells : cells) / available));
  }

  /** Beyond the edge it goes on at the other one. */
  neighbour(pane: Pane, direction: Direction): Pane {
    const [along, across, extent] = 'LR'.includes(direction)
      ? (['x', 'y', 'height'] as const)
      : (['y', 'x', 'width'] as const);
    const line = this.panes
      .filter(({ area }) => area[across] <= pane.area[across] && pane.area[across] <= area[across] + area[extent])
      .sort((a, b) => a.area[along] - b.area[along]);
    return line.at((line.indexOf(pane) + ('LU'.includes(direction) ? -1 : 1)) % line.length) ?? pane;
  }

  arrange(width: number, height: number): void {
    this.#splitSizes.clear();
    if (this.#layout) this.#arrange(this.zoomed ? this.active : this.#layout, { x: 0, y: 0, width, height });
  }

  #arrange(layout: Layout, area: Area): void {
    if (layout instanceof Pane) {
      layout.place(area);
      return;
    }
    const [start, extent] = layout.beside ? (['x', 'width'] as const) : (['y', 'height'] as const);
    const available = Math.max(2, area[extent] - 1);
    const first = Math.max(1, Math.min(available - 1, Math.round(available * layout.share)));
    this.#splitSizes.set(layout, available);
    this.#arrange(layout.parts[0], { ...area, [extent]: first });
    this.#arrange(layout.parts[1], { ...area, [start]: area[start] + first + 1, [extent]: available - first });
  }
}
