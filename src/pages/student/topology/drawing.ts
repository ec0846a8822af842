import type { BaseType, Selection } from 'd3-selection';
import type { Messages } from '../../messages/en';
import type { Link } from './links';
import type { TopologyMessages } from './messages';
import type { Plug } from './rails';

/** Duration of transitions in real ms. */
const MOVE_MS = 320;

export interface TopologyActions {
  select(machine: string): void;
  selectResource(resource: string): void;
  /** Called for an overflow badge: lists the resources that didn't fit. */
  showAll(machine: string | null): void;
  explainQuorum(): void;
  openTerminal(machine: string): void;
  powerMenu(machine: string, at: { x: number; y: number }): void;
  toggleLink(link: Link, oneWay: boolean): void;
  toggleCable(plug: Plug): void;
}

export interface DrawOptions {
  readonly t: Omit<Messages, keyof TopologyMessages> & TopologyMessages;
  readonly actions: TopologyActions;
  /** The selected machine. */
  readonly selected: string | null;
  readonly selectedResource: string | null;
  readonly reducedMotion: boolean;
}

export type Group<Datum> = Selection<SVGGElement, Datum, BaseType, unknown>;

export function layer(root: Selection<SVGSVGElement, unknown, null, undefined>, name: string): Group<unknown> {
  const existing = root.select<SVGGElement>(`g.${name}`);
  return (existing.empty() ? root.append('g').attr('class', name) : existing) as unknown as Group<unknown>;
}

export const duration = ({ reducedMotion }: DrawOptions): number => (reducedMotion ? 0 : MOVE_MS);

/** Makes SVG elements operable as buttons by mouse and keyboard. */
export function makeButton<Datum>(
  group: Group<Datum>,
  onActivate: (event: MouseEvent | KeyboardEvent, datum: Datum) => void,
): void {
  group
    .attr('role', 'button')
    .attr('tabindex', 0)
    .on('click', (event: MouseEvent, datum) => {
      event.stopPropagation();
      onActivate(event, datum);
    })
    .on('keydown', (event: KeyboardEvent, datum) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      event.stopPropagation();
      onActivate(event, datum);
    });
}
