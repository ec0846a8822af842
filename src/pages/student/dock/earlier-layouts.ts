import type { Settings } from '../../shared/state/settings';

/*
 * Up to 0.13, the student preset switched between the layouts `student`, `stage` and `reading` by itself, and stored each
 * whether or not the user had arranged it. The last two are presets of their own now.
 */

interface Part {
  readonly type?: string;
  readonly weight?: number;
  readonly component?: string;
  readonly children?: readonly Part[];
}

type Stored = Pick<Settings, 'preset' | 'layouts' | 'isAboutFaults'>;

/** The panels of each tab set in reading order, such as `lab|terminal|picture,timeline`. Optional panels come and go. */
function placesOf({ type, children = [] }: Part): string {
  if (type !== 'tabset') return children.map(placesOf).filter(Boolean).join('|');
  return [...new Set(children.map(({ component }) => component))].filter((kind) => kind !== 'extra').join();
}

/** Whether two parts still have the ratio of these weights. Dragging a splitter changes it. */
const isShared = (a: Part | undefined, b: Part | undefined, [x, y]: readonly [number, number]) =>
  Math.abs((a?.weight ?? 0) / (b?.weight ?? 1) - x / y) < 1e-6;

const IS_DEFAULT = {
  student(root: Part) {
    const [lab, , side] = root.children ?? [];
    return (
      placesOf(root) === 'lab|terminal|picture|timeline' &&
      (isShared(lab, side, [49, 51]) || isShared(lab, side, [28, 30])) &&
      isShared(side?.children?.[0], side?.children?.[1], [68, 32])
    );
  },
  stage(root: Part) {
    const [lab, side] = root.children ?? [];
    return (
      ['lab|picture|terminal|timeline', 'lab|picture,timeline|terminal'].includes(placesOf(root)) &&
      isShared(lab, side, [28, 72]) &&
      isShared(side?.children?.[0], side?.children?.[1], [60, 40])
    );
  },
};

/** The settings with which whoever arranged the workspace finds it as they left it, and anyone else gets today's default. */
export function carriedOver({ preset, layouts, isAboutFaults }: Stored) {
  const wasArranged = (name: keyof typeof IS_DEFAULT) => {
    const root = (layouts[name] as { layout?: Part } | null | undefined)?.layout;
    return Array.isArray(root?.children) && !IS_DEFAULT[name](root);
  };
  const isArranged = wasArranged('student');
  const keepsStage = preset === 'student' && wasArranged('stage') && (isAboutFaults === true || !isArranged);
  return {
    preset: keepsStage ? 'stage' : preset,
    isArranged,
    hasPanelTabs: preset !== 'student' || keepsStage || isArranged,
  } satisfies Partial<Settings>;
}
