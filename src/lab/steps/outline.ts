/** The parts of a lab with `steps`. It imports only types, because the build's configuration lists the labs with it. */
import type { Translated } from '../../text/translated';

/** A step's slides or its exercise. Each is a lab of its own, which begins where the one before it ended. */
export interface Part {
  readonly id: string;
  /** The id of the lab with the steps. */
  readonly of: string;
  readonly step: string;
  readonly kind: 'slides' | 'exercise';
  /** Among all parts, from 0. */
  readonly position: number;
  /** Of the step. */
  readonly title: Translated;
  /** The lab that has the same exercise on machines of its own. */
  readonly practice?: string;
}

/** What an outline needs of `lab.yaml`. */
export interface Outlined {
  readonly id: string;
  readonly steps: readonly {
    readonly id: string;
    readonly title: Translated | string;
    readonly slides?: object;
    readonly exercise?: { readonly lab?: string };
  }[];
}

/** Whether the text of a `lab.yaml` has the field, without parsing it. */
export const hasSteps = (yaml = ''): boolean => /^["']?steps["']? *:/m.test(yaml);

/** No step's id has it, so a part's id can be taken apart again. */
const SEPARATOR = '--';

/** The id of the lab that `id` would be a part of. */
export function ownerOf(id: string): string | undefined {
  const end = id.replace(/--slides$/, '').lastIndexOf(SEPARATOR);
  return end > 0 ? id.slice(0, end) : undefined;
}

type Place = Pick<Part, 'of' | 'kind' | 'position'>;

/** Anybody may go on to later slides. An exercise needs what comes just before it. */
export function canFollow(from: Place | undefined, to: Place | undefined): boolean {
  if (!from || !to || from.of !== to.of) return false;
  return to.kind === 'slides' ? from.position < to.position : from.position + 1 === to.position;
}

export function partsOf({ id: of, steps }: Outlined): Part[] {
  return steps
    .flatMap(({ id: step, title, slides, exercise }) => {
      const id = of + SEPARATOR + step;
      const common = { of, step, title: typeof title === 'string' ? { ko: title, en: title } : title };

      return [
        ...(slides ? [{ ...common, id: `${id}${SEPARATOR}slides`, kind: 'slides' as const }] : []),
        ...(exercise ? [{ ...common, id, kind: 'exercise' as const, practice: exercise.lab }] : []),
      ];
    })
    .map((part, position) => ({ ...part, position }));
}
