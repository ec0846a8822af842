import { type BaseType, type Selection, select } from 'd3-selection';
import 'd3-transition';
import { CHIP, type Chip, type ChipState, type OverflowBadge } from './chips';
import { type DrawOptions, duration, type Group, makeButton } from './drawing';
import type { Scene } from './scene';
import { CHIP_SHAPES } from './shapes';

/** Height of a failover's arc, as a fraction of the distance travelled. */
const ARC = 0.28;

/** A chip's position in the previous render. */
interface ChipPosition {
  readonly machine: string | null;
  readonly x: number;
  readonly y: number;
}
const lastPositions = new WeakMap<Element, ChipPosition>();

/** Draws the tray that holds stopped resources. */
export function drawTray(parent: Group<unknown>, { tray }: Scene, { t }: DrawOptions): void {
  const trays = parent.selectAll<SVGGElement, NonNullable<Scene['tray']>>('g.tray-box').data(tray ? [tray] : []);
  trays.exit().remove();
  const entered = trays.enter().append('g').attr('class', 'tray-box');
  entered.append('rect').attr('rx', 8);
  entered.append('text');
  const all = entered.merge(trays);
  all
    .select('rect')
    .attr('x', ({ x }) => x)
    .attr('y', ({ y }) => y)
    .attr('width', ({ width }) => width)
    .attr('height', ({ height }) => height);
  all
    .select('text')
    .attr('x', ({ x }) => x + 8)
    .attr('y', ({ y }) => y + 19)
    .text(t.resource.tray);
}

/** Draws the resource chips. New ones fade in, moved ones slide, and those leaving a dead machine follow an arc. */
export function drawChips(parent: Group<unknown>, scene: Scene, options: DrawOptions): void {
  const { t, actions } = options;
  // Draw containers first, so that their members are on top.
  const sorted = [...scene.chips].sort((a, b) => Number(b.isContainer) - Number(a.isContainer));
  const groups = parent.selectAll<SVGGElement, Chip>('g.chip').data(sorted, ({ key }) => key);
  groups.exit().transition().duration(duration(options)).style('opacity', 0).remove();
  const entered = groups.enter().append('g').style('opacity', 0);
  entered.append('title');
  entered.append('rect').attr('class', 'chip-box').attr('rx', 5);
  entered.append('path').attr('class', 'chip-mark');
  entered.append('text').attr('class', 'chip-name');
  entered.append('text').attr('class', 'chip-note');
  entered.append('path').attr('class', 'chip-unmanaged').attr('d', 'M4 0L8 4L4 8L0 4Z');
  entered.append('g').attr('class', 'chip-dots');
  const all = entered.merge(groups);
  all
    .order()
    .attr('class', ({ state, isContainer, managed, resource, machine }) =>
      [
        'chip',
        `state-${state}`,
        isContainer && 'is-container',
        !managed && 'is-unmanaged',
        machine === null && 'is-idle',
        resource.id === options.selectedResource && 'is-selected',
      ]
        .filter(Boolean)
        .join(' '),
    )
    .attr('data-resource', ({ resource }) => resource.id)
    .attr('data-machine', ({ machine }) => machine ?? '')
    .attr('data-state', ({ state }) => state);
  makeButton(all, (_event, { resource }) => actions.selectResource(resource.id));
  const label = ({ resource, state, machine, managed }: Chip) =>
    t.resource.chip(resource.id, t.resource.state[state], machine, resource.address, managed);
  all.attr('aria-label', label);
  all.select('title').text((chip) => `${label(chip)}\n${t.resource.askWhy}`);
  arrangeChip(all);
  all.each(function (chip) {
    animateChip(this, chip, scene, options);
  });
  drawMore(parent, scene.more, options);
}

function arrangeChip(all: Group<Chip>): void {
  all
    .select('.chip-box')
    .attr('width', ({ width }) => width)
    .attr('height', ({ height }) => height);
  all
    .select('.chip-mark')
    .attr('transform', 'translate(5,4)')
    .attr('d', ({ state }) => CHIP_SHAPES[state]);
  all
    .select('.chip-name')
    .attr('x', 22)
    .attr('y', 14.2)
    .text(({ label }) => label);
  all
    .select('.chip-note')
    .attr('x', ({ isTall, width, managed }) => (isTall ? 22 : width - (managed ? 6 : 20)))
    .attr('y', ({ isTall }) => (isTall ? 27.5 : 14))
    .attr('text-anchor', ({ isTall }) => (isTall ? 'start' : 'end'))
    .text(({ note }) => note);
  all
    .select('.chip-unmanaged')
    .style('display', ({ managed }) => (managed ? 'none' : null))
    .attr('transform', ({ width }) => `translate(${width - 14},6)`);
  const dots = all
    .select<SVGGElement>('.chip-dots')
    .attr(
      'transform',
      ({ width, dots: states, managed }) => `translate(${width - 4 - states.length * 11 - (managed ? 0 : 14)},5.5)`,
    )
    .selectAll<SVGPathElement, ChipState>('path')
    .data(({ dots: states }) => [...states]);
  dots.exit().remove();
  dots
    .enter()
    .append('path')
    .merge(dots)
    .attr('class', (state) => `chip-dot state-${state}`)
    .attr('transform', (_, index) => `translate(${index * 11},0) scale(0.75)`)
    .attr('d', (state) => CHIP_SHAPES[state]);
}

const translate = ({ x, y }: { x: number; y: number }): string => `translate(${x.toFixed(1)},${y.toFixed(1)})`;

/** Animates a chip from its previous position to its new one. */
function animateChip(element: SVGGElement, chip: Chip, scene: Scene, options: DrawOptions): void {
  const before = lastPositions.get(element);
  lastPositions.set(element, { machine: chip.machine, x: chip.x, y: chip.y });
  const group = select<SVGGElement, Chip>(element);
  const time = duration(options);
  if (!before) {
    group.attr('transform', translate(chip));
    group.transition('shown').duration(time).style('opacity', 1);
    return;
  }
  group.transition('shown').duration(time).style('opacity', 1);
  if (before.x === chip.x && before.y === chip.y) return;
  if (time === 0) {
    group.interrupt('moved').attr('transform', translate(chip));
    return;
  }
  const from = scene.cards.find(({ machine }) => machine.name === before.machine);
  const changed = before.machine !== chip.machine;
  const isFailover = changed && chip.machine !== null && from !== undefined && isDead(from.state);
  if (changed) group.raise();
  const rise = isFailover ? Math.hypot(chip.x - before.x, chip.y - before.y) * ARC : 0;
  group
    .transition('moved')
    .duration(isFailover ? time + 80 : time)
    .attrTween(
      'transform',
      () => (t) =>
        translate({
          x: before.x + (chip.x - before.x) * t,
          y: before.y + (chip.y - before.y) * t - Math.sin(Math.PI * t) * rise,
        }),
    );
}

const isDead = (state: string): boolean => ['off', 'crashed', 'unclean', 'booting', 'running'].includes(state);

function drawMore(parent: Group<unknown>, more: readonly OverflowBadge[], { t, actions }: DrawOptions): void {
  const groups = parent.selectAll<SVGGElement, OverflowBadge>('g.chip-more').data(more, ({ machine }) => machine ?? '');
  groups.exit().remove();
  const entered = groups.enter().append('g').attr('class', 'chip-more');
  entered.append('rect').attr('rx', 5).attr('height', CHIP.height);
  entered.append('text').attr('y', 14.2);
  const all = entered.merge(groups) as Selection<SVGGElement, OverflowBadge, BaseType, unknown>;
  all.attr('transform', ({ x, y }) => translate({ x, y }));
  all.select('rect').attr('width', ({ width }) => width);
  all
    .select('text')
    .attr('x', ({ width }) => width / 2)
    .text(({ count }) => `+${count}`);
  all.attr('aria-label', ({ machine, count }) => t.resource.more(count, machine));
  makeButton(all as Group<OverflowBadge>, (_event, { machine }) => actions.showAll(machine));
}
