import { displayWidth, fill } from './width';

/** A label and its value. The line is omitted if the value is undefined. */
export type Labelled = readonly [label: string, value: string | undefined];

export interface LabelStyle {
  /** The width of the label column. Defaults to the longest label. */
  readonly width?: number;
  readonly align?: 'left' | 'right';
  /** The separator between label and value. By default a colon is appended to the label before it is padded. */
  readonly between?: string;
}

/** Formats one label and value per line, with the values aligned: `virsh dominfo`, `timedatectl`, `rpm -qi`. */
export function labels(facts: readonly Labelled[], { width, align, between }: LabelStyle): string {
  const shown = facts.flatMap(([label, value]) =>
    value === undefined ? [] : [[between === undefined ? `${label}:` : label, value] as const],
  );
  const columnWidth = width ?? Math.max(0, ...shown.map(([label]) => displayWidth(label)));
  return shown.map(([label, value]) => `${fill(label, columnWidth, align)}${between ?? ''}${value}\n`).join('');
}
