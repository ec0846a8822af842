import type { IJsonModel, IJsonTabNode } from 'flexlayout-react';
import type { LayoutName } from '../../shared/state/settings';

/** Saved layouts know the topology panel by its former name. */
export const TOPOLOGY = 'picture';

/** The id of the topology's tab set in the stage layout. */
export const STAGE = 'stage';
/** That layout's share of the width for the lab, in percent. */
const LAB_SHARE = 28;

/** These names are stored in saved layouts. */
export type PanelKind = 'lab' | typeof TOPOLOGY | 'timeline' | 'extra' | 'terminal';

/** The machines of the standard world. Their tabs are shown before the engine has reported any. */
export const COURSE_MACHINES: readonly string[] = ['host', 'node1', 'node2', 'node3', 'node4'];
const FIRST_MACHINE = 'node1';

/** The student layout's share of the width for terminals, in percent, wherever that gives them 80 columns. */
export const TERMINAL_SHARE = 42;
/** In CSS pixels: a terminal's padding and scroll bar, and the splitters beside it. */
const TERMINAL_FRAME = 34;
const SIDE_PANEL_MIN = 300;
/** In CSS pixels: about 80 characters of prose. */
const READING_WIDTH = 640;

export interface Screen {
  readonly width: number;
  readonly fontSize: number;
}

/** The width of an 80-column terminal. A cell is half as wide as the font size. */
const terminalWidth = ({ fontSize }: Screen): number => 40 * fontSize + TERMINAL_FRAME;

/** The weights of the student layout's three columns. The terminal gets 80 columns if the others stay usable. */
export function studentWeights(screen: Screen): [number, number, number] {
  const affordable = Math.min(terminalWidth(screen), screen.width - 2 * SIDE_PANEL_MIN);
  const terminal = Math.max(TERMINAL_SHARE, (100 * affordable) / screen.width);
  const rest = 100 - terminal;
  return [rest * 0.49, terminal, rest * 0.51];
}

export const terminalTabId = (machine: string) => `terminal:${machine}`;

const panel = (component: PanelKind): IJsonTabNode => ({ type: 'tab', id: component, name: component, component });

export const terminalTab = (machine: string): IJsonTabNode => ({
  type: 'tab',
  id: terminalTabId(machine),
  name: machine,
  component: 'terminal',
  config: { machine },
});

const tabset = (weight: number, children: IJsonTabNode[], selected = 0, id?: string) => ({
  type: 'tabset' as const,
  weight,
  selected,
  children,
  // Keep empty terminal tab sets, since machines may be created later.
  ...(id && { id, enableDeleteWhenEmpty: false }),
});

const terminals = (weight: number, machines = COURSE_MACHINES, selected = FIRST_MACHINE, id = 'terminals') =>
  tabset(weight, machines.map(terminalTab), Math.max(0, machines.indexOf(selected)), id);

type Children = IJsonModel['layout']['children'];

const column = (weight: number, children: Children) => ({ type: 'row' as const, weight, children });

const COLUMNS: Record<LayoutName, (screen: Screen) => Children> = {
  student(screen) {
    const [lab, terminal, topology] = studentWeights(screen);
    return [
      tabset(lab, [panel('lab')]),
      terminals(terminal),
      column(topology, [tabset(68, [panel(TOPOLOGY)]), tabset(32, [panel('timeline')])]),
    ];
  },
  stage(screen) {
    const terminal = Math.max(60, (100 * terminalWidth(screen)) / ((1 - LAB_SHARE / 100) * screen.width));
    const hasRoomBeside = terminal <= 70;
    const stage = { ...tabset(60, [panel(TOPOLOGY), ...(hasRoomBeside ? [] : [panel('timeline')])]), id: STAGE };
    const below = hasRoomBeside
      ? column(40, [terminals(terminal), tabset(100 - terminal, [panel('timeline')])])
      : terminals(40);
    return [tabset(LAB_SHARE, [panel('lab')]), column(100 - LAB_SHARE, [stage, below])];
  },
  reading(screen) {
    const affordable = Math.min(READING_WIDTH, screen.width - terminalWidth(screen));
    const text = Math.max(40, (100 * affordable) / screen.width);
    return [
      tabset(text, [panel('lab')]),
      column(100 - text, [tabset(55, [panel(TOPOLOGY), panel('timeline')]), terminals(45)]),
    ];
  },
  'two-terminals'(screen) {
    const pair = [
      terminals(37, ['node1', 'node2', 'node3'], 'node1', 'terminals-left'),
      terminals(37, ['node4', 'host']),
    ];
    const fitSideBySide = 0.37 * screen.width >= terminalWidth(screen);
    const side = [panel('lab'), panel(TOPOLOGY), panel('timeline')];
    return fitSideBySide ? [tabset(26, side), ...pair] : [tabset(40, side), column(60, pair)];
  },
  'picture-first': () => [
    tabset(56, [panel(TOPOLOGY), panel('timeline')]),
    column(44, [terminals(62), tabset(38, [panel('lab')])]),
  ],
  timeline: () => [
    column(60, [terminals(58), tabset(42, [panel('timeline')])]),
    column(40, [tabset(55, [panel(TOPOLOGY)]), tabset(45, [panel('lab')])]),
  ],
};

export const defaultLayout = (name: LayoutName, screen: Screen): IJsonModel => ({
  global: {
    tabEnableClose: false,
    tabEnableRename: false,
    tabEnablePopout: false,
    tabSetEnableMaximize: true,
    tabSetMinWidth: 160,
    tabSetMinHeight: 90,
    tabEnableRenderOnDemand: true,
  },
  borders: [],
  layout: { type: 'row', children: COLUMNS[name](screen) },
});

/** Fits a saved student layout to this screen, unless the user has dragged its terminal column to another width. */
export function refitted(saved: IJsonModel, screen: Screen): IJsonModel {
  const columns = saved.layout.children ?? [];
  if (columns.length !== 3 || columns[1]?.id !== 'terminals' || columns[1].weight !== TERMINAL_SHARE) return saved;
  const weights = studentWeights(screen);
  const children = columns.map((each, index) => ({ ...each, weight: weights[index] }));
  return { ...saved, layout: { ...saved.layout, children } };
}
